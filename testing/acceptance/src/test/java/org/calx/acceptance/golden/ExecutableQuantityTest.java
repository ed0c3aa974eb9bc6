package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.golden.Played.play;

import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;

/** Only quantity that can trade counts, in priority order. */
class ExecutableQuantityTest {
    private static final String IDA_IS_LONG_SIX = """
            joe: sell 6 MAR at 3.00
            ida: buy 6 MAR at 3.00
            ---
            """;

    /** With 6 lots from Ida the surplus is 9 at 2.90, 3 at 3.04 and −8 at 3.08. */
    private static final String AUCTION_OF_REDUCE_ONLY_ORDERS = IDA_IS_LONG_SIX + """
            call
            ida: sell 6 MAR at 2.90 reduce-only
            ida: sell 6 MAR at 2.90 reduce-only
            ida: sell 6 MAR at 2.90 reduce-only
            kim: buy 6 MAR at 3.08
            leo: buy 3 MAR at 3.04
            kim: buy 6 MAR at 2.90
            joe: sell 8 MAR at 3.08
            open
            """;

    @Test
    void reduceOnlyOrdersCountInAnAuctionForOnePosition() {
        assertThat(play(AUCTION_OF_REDUCE_ONLY_ORDERS).trades()).containsExactly("MAR 6 3.04");
    }

    @Test
    void logsOfVersionTenReplayWithAllOfThemCounted() {
        assertThat(play(ProtocolVersion.MEMBERS_AND_DELIVERY, AUCTION_OF_REDUCE_ONLY_ORDERS)
                        .trades())
                .containsExactly("MAR 6 2.90");
    }

    @Test
    void aPlainOrderAheadUsesThePositionUp() {
        Played played = play(IDA_IS_LONG_SIX + """
                call
                ida: sell 6 MAR at 2.90
                ida: sell 6 MAR at 2.95 reduce-only as behind
                kim: buy 10 MAR at 3.05
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 6 3.05");
        assertThat(played.cancels()).containsExactly("behind REDUCE_ONLY");
    }

    @Test
    void quotesThatProtectionWillCancelDoNotCountInAnAuction() {
        Played played = play("""
                ida: quote-group g window 10s lots 5
                call
                ida: sell 5 MAR at 2.90 group 1
                ida: sell 5 MAR at 2.92 group 1 as second
                ida: sell 5 MAR at 2.94 group 1 as third
                kim: buy 12 MAR at 3.05
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 5 3.05");
        assertThat(played.cancels()).containsExactly("second QUOTE_GROUP_LIMIT", "third QUOTE_GROUP_LIMIT");
    }

    @Test
    void ordersThatSelfTradePreventionRemovesDoNotSetAnAuctionsPrice() {
        Played played = play("""
                call
                joe: buy 2 MAR at 3.30
                kim: sell 2 MAR at 3.02
                ida: buy 50 MAR at 3.25 self-match decrement as bid
                ida: sell 50 MAR at 3.25 as ask
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 2 3.02");
        assertThat(played.cancels()).containsExactlyInAnyOrder("bid SELF_MATCH", "ask SELF_MATCH");
    }

    /** 6 trade at 3.00, 3.04 and 3.08, with a surplus of 3, 3 and −3. The reference is 3.00. */
    @Test
    void ofEquallyGoodPricesNoneIsTakenThatLeavesABidAboveIt() {
        Played played = play("""
                call
                joe: sell 6 MAR at 3.00
                kim: buy 6 MAR at 3.08
                leo: buy 3 MAR at 3.04
                joe: sell 3 MAR at 3.08
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 6 3.04");
    }

    /** 100 lots trade at 2.90 and at 3.01, which is nearer to the reference. The exchange restarts after the first 64 trades. */
    @Test
    void anAuctionOfSeveralStepsHasOnePrice() {
        Played played = play("""
                call
                kim: buy 100 MAR at 3.01 display 1
                leo: sell 10 MAR at 2.80
                joe: sell 90 MAR at 2.90
                open
                """);

        assertThat(played.trades()).hasSize(100).containsOnly("MAR 1 3.01");
    }

    @Test
    void aLimitBehindAnUnfilledMarketOrderOfItsAccountBoundsThePrice() {
        Played played = play(IDA_IS_LONG_SIX + """
                call
                ida: sell 6 MAR market auction next
                ida: sell 6 MAR at 2.95 reduce-only
                kim: buy 4 MAR at 3.05
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 4 2.95");
    }

    /** Joe's market order was entered when the band ended at 2.90, and so does not trade at Ida's limit. */
    @Test
    void marketOrdersWhoseWorstPricesExcludeEveryLimitTradeAtOnePrice() {
        Played played = play("""
                call
                operator: mark MAR 3.40
                joe: sell 3 MAR market auction next
                operator: mark MAR 3.00
                ida: sell 2 MAR at 2.80
                kim: buy 5 MAR market auction next
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 2 3.00", "MAR 3 3.00");
    }

    @Test
    void decrementTakesAnIcebergPortionByPortion() {
        Played played = play("""
                ida: sell 12 MAR at 3.00 display 3 as iceberg
                joe: sell 4 MAR at 3.00 as behind
                ida: buy 9 MAR at 3.00 self-match decrement as own
                kim: buy 9 MAR at 3.00 ioc as rest
                """);

        // 3 off the iceberg, 4 with Joe, 2 off the next portion: 7 are left, of which 1 is shown.
        assertThat(played.restingFills()).containsExactly("behind 4", "iceberg 1", "iceberg 3", "iceberg 3");
    }

    @Test
    void soItDoesInAnAuction() {
        Played played = play("""
                call
                ida: sell 12 MAR at 3.00 display 3
                joe: sell 4 MAR at 3.00 as behind
                ida: buy 9 MAR at 3.00 self-match decrement
                open
                """);

        assertThat(played.restingFills()).containsExactly("behind 4");
    }

    @Test
    void aMinimumCountsTheLotsBetweenOwnPortions() {
        Played played = play("""
                ida: sell 12 MAR at 3.00 display 3
                joe: sell 4 MAR at 3.00 as behind
                ida: buy 9 MAR at 3.00 minimum 4 self-match decrement
                """);

        assertThat(played.restingFills()).containsExactly("behind 4");
    }

    @Test
    void decrementThroughASpreadTakesOnlyWhatAllThreeWouldTrade() {
        Played played = play("""
                ida: sell 10 ROLL at 0.05
                joe: sell 2 APR at 3.00
                ida: buy 10 MAR at 3.05 ioc self-match decrement
                """);

        assertThat(played.fields("orderAmended", "instrument", "remaining")).startsWith("ROLL 8", "MAR 8");
    }

    @Test
    void fillOrKillCountsReduceOnlyOrdersUpToThePosition() {
        Played played = play(IDA_IS_LONG_SIX + """
                ida: sell 4 MAR at 3.01 reduce-only as first
                ida: sell 4 MAR at 3.02 reduce-only as second
                kim: buy 7 MAR at 3.02 fok as large
                kim: buy 6 MAR at 3.02 fok
                """);

        assertThat(played.cancels()).containsExactly("large NOT_FILLABLE_IN_FULL");
        assertThat(played.restingFills()).containsExactly("first 4", "second 2");
    }

    @Test
    void repeatingAReduceOnlyOrderGainsNoLargerShare() {
        Played played = play(IDA_IS_LONG_SIX + """
                operator: matching B200 pro-rata minimum 1
                ida: sell 6 MAR at 3.01 reduce-only as first
                ida: sell 6 MAR at 3.01 reduce-only
                ida: sell 6 MAR at 3.01 reduce-only
                leo: sell 6 MAR at 3.01 as other
                kim: buy 8 MAR at 3.01
                """);

        assertThat(played.restingFills()).containsExactly("first 4", "other 4");
    }

    @Test
    void norDoQuotesBeyondTheirProtection() {
        Played played = play("""
                operator: matching B200 pro-rata minimum 1
                ida: quote-group g window 10s lots 6
                ida: sell 6 MAR at 3.01 group 1 as first
                ida: sell 6 MAR at 3.01 group 1
                ida: sell 6 MAR at 3.01 group 1
                leo: sell 6 MAR at 3.01 as other
                kim: buy 8 MAR at 3.01
                """);

        assertThat(played.restingFills()).containsExactly("first 4", "other 4");
    }
}
