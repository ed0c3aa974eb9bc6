package org.calx.core.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets how many lots: examples that exchanges have published, and odd numbers. */
class ProRataTest {
    private static final long PRICE = 9704;
    private static final int ACCOUNT = 1;

    private final Orders orders = new Orders(600, 2);
    private final OrderBook book = new LadderOrderBook(orders, 1);
    private final List<Long> filledLots = new ArrayList<>();

    /**
     * @param resting lots of the orders at the price, the oldest first
     * @param shares what each of them gets
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // CME Globex notice 020705-1 of 7 February 2005, Eurodollar futures: the first order has priority.
        "published with a top order,        60, 2, 10,    10 5 20 50 75,      10 3 6 16 25",
        // CME Globex, matching algorithm steps, Pro Rata: 47 lots, and the 3 that are left by time.
        "published without one,             50, 2, 0,     5 9 57 4 28 300,    3 0 7 0 3 37",
        // CME Globex, complex match example: 21 lots come in, the top order gets 10, and order 2 the two that are left.
        "published with a small top order,  21, 1, 10,    10 40 20 30,        10 6 2 3",
        // Eurex trader exam, questions and answers 5.3, has 6 5 14; here the 2 that rounding leaves go by time.
        "Eurex's book by our rule,          25, 1, 0,     20 20 50,           7 5 13",
        "top order above its most,          50, 1, 20,    60 30 30,           32 9 9",
        "one lot goes to the oldest,        1,  1, 0,     7 7 7,              1 0 0",
        "nothing reaches the smallest,      5,  3, 0,     4 4 4,              4 1 0",
        "halves round down,                 3,  1, 0,     3 3,                2 1",
        "all but one lot,                   20, 1, 0,     7 7 7,              7 7 6",
        "as much as there is,               21, 1, 2,     7 7 7,              7 7 7",
        "more than there is,                30, 1, 2,     7 7 7,              7 7 7",
        "the top order alone,               4,  1, 9,     7 7,                4 0"
    })
    void sharesAPrice(String name, long lots, long minimumLots, long topLots, String resting, String shares) {
        List<Long> quantities = lots(resting);
        long topId = 0;
        for (long quantity : quantities) {
            int slot = rest(quantity);
            topId = topId == 0 ? orders.orderId(slot) : topId;
            filledLots.add(0L);
        }
        trade(lots, minimumLots, topId, topLots);
        assertThat(filledLots).isEqualTo(lots(shares));
    }

    /** Work is bounded: who is behind so many others has no part until these are filled. */
    @ParameterizedTest(name = "{0} lots")
    @CsvSource({"256, 256", "512, 256", "520, 260"})
    void onlySoManyOrdersShareAtATime(long lots, int traded) {
        for (int i = 0; i < 2 * ProRata.MOST; i++) {
            rest(2);
            filledLots.add(0L);
        }
        trade(lots, 1, 0, 0);
        assertThat(filledLots.stream().filter(filled -> filled != 0)).hasSize(traded);
        assertThat(filledLots.subList(traded, filledLots.size())).containsOnly(0L);
    }

    private int rest(long lots) {
        int slot = orders.allocate(orders.size() + 1, ACCOUNT, 1, BookSide.BID, PRICE, lots);
        book.rest(slot);
        return slot;
    }

    private void trade(long lots, long minimumLots, long topId, long topLots) {
        new ProRata(orders, minimumLots, topLots, slot -> {})
                .match(book, BookSide.ASK, PRICE, lots, 1_000, topId, ProRata.NOBODY, this::onFill);
    }

    private boolean onFill(int slot, long orderId, int accountId, long ticks, long lots, long remainingLots) {
        assertThat(filledLots.set(slot, lots)).as("one fill for each order").isZero();
        return true;
    }

    private static List<Long> lots(String words) {
        return Arrays.stream(words.trim().split(" ")).map(Long::valueOf).collect(Collectors.toList());
    }
}
