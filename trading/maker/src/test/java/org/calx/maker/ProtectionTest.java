package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.calx.maker.Picture.Quote;
import org.calx.model.QuoteGroupLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A window of 100 ns and a freeze of 50; a call with a delta of 0.5 and a put with one of -0.25. */
class ProtectionTest {
    private static final int CALL = 2;
    private static final int PUT = 3;
    private static final int FUTURE = 1;

    private final ProtectionMirror mirror = new ProtectionMirror();

    private void limit(long lots, long deltaBps, int fills) {
        mirror.limit(new QuoteGroupLimits(100, 50, lots, deltaBps, fills, 0));
        mirror.valueBy(id -> id == FUTURE ? Double.NaN : id == CALL ? 0.5 : -0.25);
    }

    private int fill(long timeNs, int instrumentId, long lots) {
        mirror.setTime(timeNs);
        mirror.fill(instrumentId, lots);
        return mirror.state().usedPercent();
    }

    @Test
    void aWindowBeginsWithAFillAndIsNotMovedByLaterOnes() {
        limit(10, 0, 0);
        assertThat(fill(-30, CALL, 4)).isEqualTo(40);
        assertThat(fill(69, PUT, -5)).isEqualTo(90);
        assertThat(fill(70, CALL, 9)).isEqualTo(90);
        assertThat(fill(71, FUTURE, 50)).isEqualTo(90);
        assertThat(fill(169, CALL, 1)).isEqualTo(100);
        assertThat(fill(218, CALL, 3)).isEqualTo(100);
        assertThat(fill(219, CALL, 2)).isEqualTo(20);
    }

    @Test
    void deltaIsNettedAndFillsAreCounted() {
        limit(0, 40_000, 0);
        assertThat(fill(0, CALL, 6)).isEqualTo(75);
        assertThat(fill(1, PUT, 8)).isEqualTo(25);
        assertThat(fill(2, CALL, -10)).isEqualTo(100);
        limit(0, 0, 2);
        assertThat(fill(60, CALL, 1)).isEqualTo(50);
        assertThat(fill(61, CALL, -1)).isEqualTo(100);
    }

    @Test
    void theVenuesWordBeginsAndEndsAFreeze() {
        limit(10, 0, 0);
        fill(5, CALL, 4);
        mirror.freezeUntil(Long.MAX_VALUE);
        assertThat(fill(1_000, CALL, 1)).isEqualTo(100);
        mirror.freezeUntil(0);
        assertThat(mirror.state()).isEqualTo(Protection.UNUSED);
    }

    @Test
    void frozenQuotesAreTakenAwayWhateverIsOwedWhileHedgingGoesOnAndAllOfItReplays(@TempDir Path folder)
            throws IOException {
        Chain chain = new Chain();
        chain.callLots = 20;
        chain.callBid = new Quote(7, 27, 10, false);
        chain.callOwed = new Picture.Owed(5, 8, 0);
        Strategy strategy = new Strategy(Chain.settings());
        Path file = folder.resolve("day.txt");
        try (Recording recording = Recording.create(file, Chain.settings())) {
            Picture frozen = chain.picture().with(new Protection(100));
            List<Decision> decisions = strategy.decide(frozen);
            recording.add(frozen, decisions);
            assertThat(decisions.stream().map(Decision::text))
                    .hasSize(3)
                    .startsWith("protection freezes the quotes", "cancel 4 BUY 7")
                    .anyMatch(text -> text.startsWith("take 1 SELL"));
            strategy.tick(Chain.MONTH, 259, 261);
            recording.addTick(Chain.MONTH, 259, 261, strategy.quotes().decisions());
            assertThat(strategy.quotes().size()).isZero();

            decisions = strategy.decide(chain.picture());
            recording.add(chain.picture(), decisions);
            assertThat(decisions).contains(new Decision.ProtectionChanged(false));
            assertThat(strategy.quotes().size()).isEqualTo(6);
        }
        assertThat(Replay.of(file).difference()).isEmpty();
    }
}
