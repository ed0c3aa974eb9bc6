package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.golden.Played.play;

import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instrument that does not trade is treated alike, whether it, its product or its market is interrupted. */
class HaltLevelsTest {
    private static final String FUNDING = """
            operator: phase GPUS 2027-02-01 closed
            operator: settle PERP 2027-02-01
            operator: fixing B200 2027-02-01 3.00 final
            operator: fund PERP 2027-02-01
            """;

    private static String highMarkDuringAHalt(String halted) {
        return """
                after 1h
                operator: halt %1$s
                operator: mark PERP 3.20
                after 3h
                operator: mark PERP 3.00
                operator: lift %1$s
                """.formatted(halted) + FUNDING;
    }

    @ParameterizedTest
    @ValueSource(strings = {"market GPUS", "product B200", "instrument PERP"})
    void haltedTimeDoesNotCountForFunding(String halted) {
        assertThat(play(highMarkDuringAHalt(halted)).fields("fundingPaid", "meanMark", "funding"))
                .containsExactly("3.00 0.00");
    }

    @Test
    void logsOfVersionTenReplayWithThatTimeCounted() {
        Played played = play(ProtocolVersion.MEMBERS_AND_DELIVERY, highMarkDuringAHalt("instrument PERP"));

        assertThat(played.fields("fundingPaid", "meanMark")).containsExactly("3.15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"daily-limit 500 widened 1000 halt 1h", "range 200 200 call 1h"})
    void norDoesAHaltAtALimitOrAVolatilityAuction(String guards) {
        Played played = play("""
                operator: guards B200 %s
                joe: sell 1 PERP at 3.10
                ida: buy 2 PERP at 3.15
                operator: mark PERP 3.20
                after 50m
                operator: mark PERP 3.00
                after 3h
                """.formatted(guards) + FUNDING);

        assertThat(played.fields("fundingPaid", "meanMark")).containsExactly("3.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"market GPUS", "product B200", "instrument MAR"})
    void marksAndFixingsOfTheHaltTriggerStopsWhenItIsLifted(String halted) {
        Played played = play("""
                operator: fixing B200 2027-02-01 3.00 preliminary
                ida: buy 1 MAR at 3.12 trigger 3.10 by mark as onMark
                joe: buy 1 MAR at 3.12 trigger 3.10 by index as onIndex
                operator: halt %1$s
                operator: mark MAR 3.11
                operator: fixing B200 2027-02-01 3.11 preliminary
                ---
                operator: lift %1$s
                """.formatted(halted));

        assertThat(played.fields("orderTriggered", "order")).containsExactly("onMark", "onIndex");
    }

    @ParameterizedTest
    @ValueSource(strings = {"daily-limit 500 widened 1000 halt 1m", "range 200 200 call 1m"})
    void soTheyDoAfterAHaltAtALimitOrAVolatilityAuction(String guards) {
        Played played = play("""
                operator: guards B200 %s
                kim: buy 1 MAR at 3.12 trigger 3.12 by mark as onMark
                joe: sell 1 MAR at 3.10
                ida: buy 2 MAR at 3.15
                operator: mark MAR 3.13
                ---
                after 5m
                """.formatted(guards));

        assertThat(played.fields("orderTriggered", "order")).containsExactly("onMark");
    }

    @Test
    void aSpreadsAuctionWaitsForItsHaltedLeg() {
        String halted = """
                call
                ida: buy 2 ROLL at 0.05
                joe: sell 2 ROLL at 0.05
                operator: halt instrument APR
                open
                """;

        assertThat(play(halted).trades()).isEmpty();
        assertThat(play(halted + "operator: lift instrument APR\n").trades())
                .containsExactly("ROLL 2 0.05", "MAR 2 3.05", "APR 2 3.00");
    }

    @Test
    void anAuctionThatAHaltHasPutOffEndsLikeAnyOther() {
        Played played = play("""
                call
                ida: buy 5 MAR at 3.00 auction next as forAuction
                joe: sell 2 MAR at 3.00
                operator: halt instrument MAR
                open
                ---
                kim: buy 1 MAR at 2.90
                operator: lift instrument MAR
                kim: buy 1 MAR at 2.90
                """);

        assertThat(played.trades()).containsExactly("MAR 2 3.00");
        assertThat(played.cancels()).containsExactly("forAuction UNFILLED_IN_AUCTION");
        assertThat(played.fields("commandResult", "reason"))
                .containsExactly("NONE", "INSTRUMENT_HALTED", "NONE", "NONE", "NONE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"market GPUS", "product B200", "instrument MAR"})
    void aHaltAtALimitWaitsForAnOperatorsHalt(String halted) {
        String waiting = """
                operator: guards B200 daily-limit 500 widened 1000 halt 1m
                ida: buy 1 MAR at 3.15
                operator: halt %s
                ---
                after 5m
                """.formatted(halted);

        assertThat(play(waiting).fields("dailyLimitsSet", "widened")).isEmpty();
        assertThat(play(waiting + "operator: lift " + halted + "\n").fields("dailyLimitsSet", "widened"))
                .containsExactly("true");
    }
}
