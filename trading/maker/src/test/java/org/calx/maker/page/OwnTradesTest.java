package org.calx.maker.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.assertj.core.groups.Tuple;
import org.calx.maker.Decision;
import org.calx.maker.Expiry;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.maker.page.OwnTrades.Kind;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

class OwnTradesTest {
    private static final int FUTURE = 1;
    private static final Holding FLAT = new Holding(0, 0);
    private static final Decision HEDGE = new Decision.Take(FUTURE, Side.BUY, 12, 4);

    private final OwnTrades trades = new OwnTrades();

    /** A tick is a quarter. */
    private List<Tuple> see(Holding call, Holding future, boolean isBusy, Decision... decided) {
        Quote none = new Quote(0, 0, 0, false);
        List<Option> options = List.of(new Option(2, true, 2_500_000, 0, 1, 2, call, none, none));
        Month month = new Month(FUTURE, 1, 0.1, true, 250_000, 730, 0, 9, 10, future, isBusy, Expiry.UNKNOWN, options);
        return trades.add(new Picture(0, 0, 0, 0, 0, 0, List.of(month)), List.of(decided)).stream()
                .map(trade -> tuple(trade.kind(), trade.lots(), trade.price()))
                .toList();
    }

    @Test
    void aSaleIsFollowedByItsHedgeWhoseAnswerMayTakeSeveralPictures() {
        Holding sold = new Holding(-10, -30);
        see(FLAT, FLAT, false);
        assertThat(see(sold, FLAT, false, HEDGE)).containsExactly(tuple(Kind.CALL, -10L, 0.75));
        assertThat(see(sold, FLAT, true)).isEmpty();
        assertThat(see(sold, new Holding(4, 2 * 10 + 2 * 11), false)).containsExactly(tuple(Kind.HEDGE, 4L, 2.625));
    }

    @Test
    void futuresThatItHasNotOrderedAreNoHedge() {
        see(FLAT, FLAT, false, HEDGE);
        see(FLAT, FLAT, false);
        assertThat(see(FLAT, new Holding(-1, -10), false)).containsExactly(tuple(Kind.FUTURE, -1L, 2.5));
    }

    @Test
    void whatAConnectionFindsIsNoTrade() {
        assertThat(see(new Holding(5, 0), FLAT, false)).isEmpty();
        trades.beginAnew();
        assertThat(see(new Holding(8, 0), FLAT, false)).isEmpty();
    }
}
