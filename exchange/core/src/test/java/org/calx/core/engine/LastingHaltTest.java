package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a schedule orders does not end a halt; an order of the interrupted phase does. */
class LastingHaltTest {
    private static final int TODAY = TestVenue.FIRST_DAY;

    private final TestVenue venue = new TestVenue();

    @Test
    void theRestOfTheDayDoesNotEndAHalt() {
        goTo(ProtocolVersion.LASTING_HALTS);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);

        order(TODAY, MarketPhase.CLOSING, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.CLOSED, RejectReason.MARKET_HALTED);
        order(TODAY + 1, MarketPhase.CLOSED, RejectReason.MARKET_HALTED);
        order(TODAY + 1, MarketPhase.OPEN, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.HALTED, RejectReason.WRONG_PHASE);

        order(TODAY, MarketPhase.OPEN, RejectReason.NONE);
        order(TODAY, MarketPhase.CLOSING, RejectReason.NONE);
    }

    @Test
    void aHaltOfTheSettlementWindowGoesBackThere() {
        goTo(ProtocolVersion.LASTING_HALTS);
        order(TODAY, MarketPhase.CLOSING, RejectReason.NONE);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);

        order(TODAY, MarketPhase.OPEN, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.CLOSED, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.CLOSING, RejectReason.NONE);
    }

    @Test
    void aClosedMarketCanBeHaltedAndOpensNoEarlierThanThat() {
        goTo(ProtocolVersion.LASTING_HALTS);
        order(TODAY, MarketPhase.CLOSED, RejectReason.NONE);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);

        order(TODAY, MarketPhase.OPEN, RejectReason.MARKET_HALTED);
        order(TODAY + 1, MarketPhase.CLOSED, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.CLOSED, RejectReason.NONE);
        order(TODAY, MarketPhase.OPEN, RejectReason.NONE);
    }

    @Test
    void aSnapshotKnowsWhatWasInterrupted() {
        goTo(ProtocolVersion.LASTING_HALTS);
        order(TODAY, MarketPhase.CLOSING, RejectReason.NONE);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);

        assertThat(reasonAfterSnapshot(MarketPhase.OPEN)).isEqualTo(RejectReason.MARKET_HALTED);
        assertThat(reasonAfterSnapshot(MarketPhase.CLOSING)).isEqualTo(RejectReason.NONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPEN", "CLOSING", "CLOSED"})
    void untilThatVersionAHaltEndsWithAnyStep(MarketPhase next) {
        goTo(ProtocolVersion.RETAINED_EVENTS);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);
        order(TODAY, next, RejectReason.NONE);
    }

    @Test
    void untilThatVersionAClosedMarketCannotBeHalted() {
        goTo(ProtocolVersion.RETAINED_EVENTS);
        order(TODAY, MarketPhase.CLOSED, RejectReason.NONE);
        order(TODAY, MarketPhase.HALTED, RejectReason.WRONG_PHASE);
    }

    /** A member that comes from a snapshot of the earlier version cannot know more than this. */
    @Test
    void aMarketThatWasHaltedBeforeThatVersionGoesOnOpen() {
        goTo(ProtocolVersion.RETAINED_EVENTS);
        order(TODAY, MarketPhase.CLOSING, RejectReason.NONE);
        order(TODAY, MarketPhase.HALTED, RejectReason.NONE);
        operate(new OperatorCommand.SetProtocolVersion(ProtocolVersion.LASTING_HALTS.number()), RejectReason.NONE);

        order(TODAY, MarketPhase.CLOSING, RejectReason.MARKET_HALTED);
        order(TODAY, MarketPhase.OPEN, RejectReason.NONE);
    }

    private void goTo(ProtocolVersion version) {
        for (int next = 2; next <= version.number(); next++) {
            operate(new OperatorCommand.SetProtocolVersion(next), RejectReason.NONE);
        }
    }

    private void order(int businessDay, MarketPhase phase, RejectReason expected) {
        operate(new OperatorCommand.SetMarketPhase(TestVenue.MARKET, businessDay, phase), expected);
    }

    private void operate(OperatorCommand command, RejectReason expected) {
        venue.exchange.operate(venue.next(), command);
        assertThat(venue.lastReason()).as("%s", command).isEqualTo(expected);
    }

    private RejectReason reasonAfterSnapshot(MarketPhase ordered) {
        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        venue.exchange.writeTo(snapshot);
        Exchange restored = new Exchange(venue.log.events());
        restored.readFrom(new TextSnapshotReader(snapshot.text()));
        restored.operate(venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TODAY, ordered));
        return venue.lastReason();
    }
}
