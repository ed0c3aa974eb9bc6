package org.calx.bench.maker;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.calx.maker.Expiry;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.model.Side;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;

/** A made-up month with calls and puts, whose price walks at random with the volatility that its options are worth. */
final class OthersMonth {
    private static final long TICK_MICROS = 1_000;
    private static final double FIRST_TICKS = 2_500;
    private static final double VOLATILITY = 0.6;
    private static final int UNITS_PER_LOT = 730;
    private static final int DAYS_A_MONTH = 30;
    private static final Holding NOTHING = new Holding(0, 0);
    private static final Quote NO_QUOTE = new Quote(0, 0, 0, false);

    final OthersBook future;
    final List<OthersBook> options = new ArrayList<>();

    private final int days;
    private final double years;
    private final long[] strikeTicks;
    private final long[] markMicros;
    private long futureMarkMicros;

    /** @param number 1 for the nearest @param size options, at strikes within one and a half deviations; their ids follow the future's */
    OthersMonth(int number, int size) {
        future = new OthersBook(1 + (number - 1) * (size + 1));
        future.valueTicks = FIRST_TICKS;
        days = number * DAYS_A_MONTH;
        years = days / 365.0;
        strikeTicks = new long[size];
        markMicros = new long[size];
        for (int i = 0; i < size; i++) {
            options.add(new OthersBook(future.instrumentId + 1 + i));
            double deviations = 3.0 * (i - i % 2) / size - 1.5;
            strikeTicks[i] = Math.round(FIRST_TICKS * Math.exp(deviations * VOLATILITY * Math.sqrt(years)));
        }
    }

    /** Lets some time pass. @param isMarked whether the venue publishes marks */
    void walk(double passedYears, boolean isMarked, SplittableRandom random) {
        future.valueTicks *= 1 + VOLATILITY * Math.sqrt(passedYears) * random.nextGaussian();
        futureMarkMicros = isMarked ? Math.round(future.valueTicks * TICK_MICROS) : futureMarkMicros;
        for (int i = 0; i < strikeTicks.length; i++) {
            OptionType type = isCall(i) ? OptionType.CALL : OptionType.PUT;
            double valueTicks = Black76.price(type, future.valueTicks, strikeTicks[i], years, VOLATILITY, 0);
            options.get(i).valueTicks = valueTicks;
            markMicros[i] = isMarked ? Math.round(valueTicks * TICK_MICROS) : markMicros[i];
        }
    }

    private static boolean isCall(int option) {
        return option % 2 == 0;
    }

    /** As somebody sees it who holds and quotes nothing. */
    Month seen() {
        List<Option> seen = new ArrayList<>();
        for (int i = 0; i < strikeTicks.length; i++) {
            OthersBook book = options.get(i);
            seen.add(new Option(
                    book.instrumentId,
                    isCall(i),
                    strikeTicks[i] * TICK_MICROS,
                    markMicros[i],
                    book.bestTicks(Side.BUY),
                    book.bestTicks(Side.SELL),
                    NOTHING,
                    NO_QUOTE,
                    NO_QUOTE));
        }
        return new Month(
                future.instrumentId,
                1,
                years,
                true,
                TICK_MICROS,
                UNITS_PER_LOT,
                futureMarkMicros,
                future.bestTicks(Side.BUY),
                future.bestTicks(Side.SELL),
                NOTHING,
                false,
                new Expiry(MadeUpDay.PRODUCT, days),
                seen);
    }
}
