package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.maker.Picture.Exercise;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Owed;
import org.calx.maker.Picture.Quote;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Beside the options of the {@link Chain}, a call at the money that is exercised into its future after 0.04 years, marked at a volatility of 80 %.
 * Its deviation is 0.16 and N(0.08) = 0.531881, so it is worth 2.50 × 0.063763 = 0.159407, with that delta and a vega of 0.199 ticks a point.
 */
class ExerciseTest {
    private static final int CALL = 9;
    private static final MakerSettings SETTINGS = Chain.settings("hedge-cost=0");

    private static Picture picture(long heldLots, boolean isAlone) {
        Picture chain = new Chain().picture();
        Month month = chain.months().getFirst();
        List<Option> options = new ArrayList<>(isAlone ? List.of() : month.options());
        Quote none = new Quote(0, 0, 0, false);
        options.add(new Option(
                CALL,
                true,
                2_500_000,
                159_407,
                12,
                Month.NO_PRICE,
                new Holding(heldLots, 0),
                none,
                none,
                Owed.NOTHING,
                new Exercise(Chain.DAY + 15, 0.04)));
        return new Picture(0, 0, Chain.DAY, 0, 0, 0, List.of(month.with(options)));
    }

    @Test
    void itIsQuotedByItsOwnTimeAndVolatilityAndMovesNoOtherQuote() {
        List<Decision> decisions = new Strategy(SETTINGS).decide(picture(0, false));

        assertThat(Chain.quotes(decisions, CALL)).containsExactly("BUY 10 at 14", "SELL 10 at 18");
        assertThat(decisions).containsAll(new Strategy(SETTINGS).decide(new Chain().picture()));
        assertThat(Chain.quotes(new Strategy(SETTINGS).decide(picture(0, true)), CALL))
                .containsExactly("BUY 10 at 14", "SELL 10 at 18");
    }

    /** Its last day is in 15 days, the month's in 91. Twice the least distance of 1.5 ticks around 15.94 is 12 to 19. */
    @Test
    void anExpiryComesWithItsOwnLastDayAndLeavesTheMonthAlone() {
        assertThat(expiry(14, "widen=2", 0)).isEqualTo(new Strategy(SETTINGS).decide(picture(0, false)));
        assertThat(Chain.quotes(expiry(15, "widen=2", 0), CALL)).containsExactly("BUY 10 at 12", "SELL 10 at 19");
        assertThat(Chain.quotes(expiry(15, "size=0.5", 0), CALL)).containsExactly("BUY 5 at 14", "SELL 5 at 18");
        assertThat(Chain.quotes(expiry(15, "action=stop", 2), CALL)).containsExactly("SELL 2 at 18");

        List<Decision> flattened = expiry(15, "action=flatten", 2);
        assertThat(Chain.quotes(flattened, CALL)).isEmpty();
        assertThat(flattened)
                .contains(new Decision.EventChanged("end", true), new Decision.Take(CALL, Side.SELL, 10, 2))
                .containsAll(new Strategy(SETTINGS).decide(new Chain().picture()));
    }

    private static List<Decision> expiry(int daysBefore, String how, long heldLots) {
        MakerSettings settings = Chain.settings(
                "hedge-cost=0", "events.end.at=expiry", "events.end.before=" + daysBefore + "d", "events.end." + how);
        return new Strategy(settings).decide(picture(heldLots, false));
    }

    /** 100 lots are 53.19 of delta, of which half the band of 3 may stay. */
    @Test
    void whatIsHeldIsHedgedShownByItsOwnDayAndRecorded(@TempDir Path folder) throws IOException {
        Strategy strategy = new Strategy(SETTINGS);
        List<Decision> decisions = strategy.decide(picture(100, false));

        assertThat(decisions.stream().map(Decision::text)).contains("take 1 SELL 52 up to 247");
        List<DeskMonth> shown = strategy.desk().months();
        assertThat(shown).extracting(DeskMonth::name).containsExactly("H100-2025-01-03", "H100-2025-01-03/2024-10-19");
        assertThat(shown.getLast().greeks().get("vega")).isCloseTo(100 * 730 * 0.00199, within(0.2));
        assertThat(shown.getLast().options().getFirst().marked()).isCloseTo(0.8, within(1e-4));

        Path file = folder.resolve("day.txt");
        try (Recording recording = Recording.create(file, SETTINGS)) {
            recording.add(picture(100, false), decisions);
        }
        assertThat(Replay.of(file)).isEqualTo(new Replay(1, decisions.size(), ""));
    }
}
