package org.calx.bench.maker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.api.client.QuoteBatch;
import org.calx.api.wire.CommandEncoder;
import org.calx.maker.Expiry;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.maker.QuoteChanges;
import org.calx.maker.Strategy;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;

/** A month with calls and puts, all of them quoted by a market maker, whose future moves. */
public final class QuotedChain {
    private static final int FUTURE = 1;
    private static final long MIDDLE_TICKS = 2_500;
    private static final long TICK_MICROS = 1_000;
    private static final double YEARS = 0.25;
    private static final double VOLATILITY = 0.6;
    private static final double MICROS = 1e6;

    private final Strategy strategy;
    private final CommandEncoder encoder = new CommandEncoder(FUTURE, FUTURE);
    private final QuoteBatch batch = new QuoteBatch(FUTURE, true);
    private long commands;

    /**
     * A chain with quotes on its options.
     *
     * @param size an even number: as many calls as puts, at strikes within one and a half deviations
     * @param mostCommands bids and offers that a move may change
     */
    public QuotedChain(int size, int mostCommands) {
        MakerSettings usual = MakerSettings.usual(List.of("H100"));
        strategy = new Strategy(
                Parameters.change(usual, Map.of("slack-ticks", "0", "most-commands", String.valueOf(mostCommands))));
        strategy.decide(picture(size));
    }

    private static Picture picture(int size) {
        double forward = MIDDLE_TICKS * TICK_MICROS / MICROS;
        List<Option> options = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            boolean isCall = i % 2 == 0;
            double deviations = 3.0 * (i / 2) / (size / 2.0) - 1.5;
            long strikeMicros = Math.round(MICROS * forward * Math.exp(deviations * VOLATILITY * Math.sqrt(YEARS)));
            OptionType type = isCall ? OptionType.CALL : OptionType.PUT;
            double value = Black76.price(type, forward, strikeMicros / MICROS, YEARS, VOLATILITY, 0);
            Quote none = new Quote(0, 0, 0, false);
            options.add(new Option(
                    FUTURE + 1 + i,
                    isCall,
                    strikeMicros,
                    Math.round(MICROS * value),
                    Month.NO_PRICE,
                    Month.NO_PRICE,
                    new Holding(i % 7 - 3, 0),
                    none,
                    none));
        }
        long markMicros = MIDDLE_TICKS * TICK_MICROS;
        Month month = new Month(
                FUTURE,
                1,
                YEARS,
                true,
                TICK_MICROS,
                730,
                markMicros,
                MIDDLE_TICKS - 1,
                MIDDLE_TICKS + 1,
                new Holding(0, 0),
                false,
                Expiry.UNKNOWN,
                options);
        return new Picture(0, 0, 0, 0, 0, 0, List.of(month));
    }

    /**
     * Moves the future and encodes the quotes that follow.
     *
     * @param ticks from where it was in the beginning
     * @return options that were quoted anew
     */
    public int move(long ticks) {
        strategy.tick(FUTURE, MIDDLE_TICKS - 1 + ticks, MIDDLE_TICKS + 1 + ticks);
        QuoteChanges changes = strategy.quotes();
        int next = 0;
        while (next < changes.size()) {
            batch.begin(FUTURE);
            next = changes.fill(next, batch);
            encoder.massQuote(++commands, batch);
        }
        return next;
    }
}
