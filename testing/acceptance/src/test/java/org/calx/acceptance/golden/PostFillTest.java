package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.golden.Played.play;

import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;

/** What follows a fill does so on every path. In each scenario the order at hand is the only one with a feature. */
class PostFillTest {
    private static final String IMPLIED_FILL_OF_A_LINKED_ORDER = """
            ida: sell 4 MAR at 3.10 as high
            ida: buy 4 MAR at 2.90 oco high as low
            joe: buy 4 APR at 3.00
            ---
            kim: buy 4 ROLL at 0.10
            leo: sell 4 MAR at 2.90 ioc as late
            """;

    @Test
    void anImpliedFillCancelsTheLinkedOrder() {
        Played played = play(IMPLIED_FILL_OF_A_LINKED_ORDER);

        assertThat(played.trades()).containsExactly("MAR 4 3.10", "APR 4 3.00");
        assertThat(played.cancels()).containsExactly("low LINKED_ORDER_FILLED", "late UNFILLED_REMAINDER");
    }

    @Test
    void logsOfVersionTenReplayWithBothOrdersFilled() {
        assertThat(play(ProtocolVersion.MEMBERS_AND_DELIVERY, IMPLIED_FILL_OF_A_LINKED_ORDER)
                        .trades())
                .containsExactly("MAR 4 3.10", "APR 4 3.00", "MAR 4 2.90");
    }

    @Test
    void anIncomingOrderThatFillsThroughASpreadCancelsTheOneItNames() {
        Played played = play("""
                ida: sell 4 APR at 3.20 as high
                joe: buy 4 ROLL at 0.00
                kim: sell 4 MAR at 3.05
                ida: buy 4 APR at 3.05 oco high
                """);

        assertThat(played.trades()).containsExactly("MAR 4 3.05", "APR 4 3.05");
        assertThat(played.cancels()).containsExactly("high LINKED_ORDER_FILLED");
    }

    @Test
    void aSpreadThatMeetsItsLegsAfterACallCancelsTheLinkedOrder() {
        Played played = play("""
                call
                ida: sell 4 MAR at 3.10 as high
                ida: buy 4 MAR at 2.90 oco high as low
                joe: buy 4 APR at 3.00
                kim: buy 4 ROLL at 0.10
                open
                """);

        assertThat(played.cancels()).containsExactly("low LINKED_ORDER_FILLED");
    }

    @Test
    void anImpliedFillOfTheLastQuoteFreezesItsGroup() {
        Played played = play("""
                ida: quote-group g window 10s lots 4
                ida: sell 4 MAR at 3.10 group 1
                joe: buy 4 APR at 3.00
                kim: buy 4 ROLL at 0.10
                ---
                ida: sell 4 MAR at 3.10 group 1
                """);

        assertThat(played.fields("commandResult", "reason")).contains("QUOTE_GROUP_FROZEN");
    }

    @Test
    void anImpliedFillOfASpreadTriggersItsStops() {
        Played played = play("""
                ida: buy 1 ROLL at 0.12 trigger 0.10 as stop
                leo: sell 4 MAR at 3.10
                joe: buy 4 APR at 3.00
                kim: buy 2 ROLL at 0.10
                """);

        assertThat(played.fields("spreadOrderFilled", "account", "quantity")).containsExactly("kim 2", "ida 1");
    }

    @Test
    void theFillsOfASpreadAfterACallCountForProtection() {
        Played played = play("""
                ida: quote-group g window 10s lots 3
                call
                ida: sell 3 MAR at 3.10 group 1
                ida: sell 3 MAR at 3.10 group 1 as second
                joe: buy 6 APR at 3.00
                kim: buy 6 ROLL at 0.10
                open
                """);

        assertThat(played.trades()).containsExactly("MAR 3 3.10", "APR 3 3.00");
        assertThat(played.cancels()).containsExactly("second QUOTE_GROUP_LIMIT");
    }
}
