package org.calx.fix;

import java.math.BigDecimal;
import org.calx.testkit.venue.OrderCase.Step;
import org.calx.view.OrderView;

/** A client that states the steps of the order cases in one protocol. Each call waits for its answer. */
interface Port extends AutoCloseable {
    /** The id of {@link FixVenue#JANUARY}, whose book starts empty. */
    int INSTRUMENT = 2;

    long REJECTED = 0;

    /** Whether the protocol has the words for it. */
    default boolean canState(Step step) {
        return true;
    }

    /** @return the order's id, or {@link #REJECTED} */
    long order(Step step);

    /** @return whether it was accepted */
    boolean amend(OrderView order, Step step);

    /** @return whether it was accepted */
    boolean cancel(OrderView order);

    @Override
    void close();

    static String price(String ticks) {
        return BigDecimal.valueOf(Long.parseLong(ticks), 2).toPlainString();
    }

    /** The years 2200 and 2000. */
    static long untilMs(String word) {
        return "future".equals(word) ? 7_258_118_400_000L : 946_684_800_000L;
    }
}
