package org.calx.lab.demo;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.SplittableRandom;
import org.calx.view.InstrumentView;

/** Simulated daily moves of each product's volatility. Marks show today's, and informed traders know the next business date's. */
record VolatilityNews(long seed, double dailyDeviation) {
    static final VolatilityNews NONE = new VolatilityNews(0, 0);

    private static final double DAILY_DEVIATION = 0.12;
    private static final double KEPT = 0.6;
    private static final int MEMORY_DAYS = 20;
    private static final double MAX_SHIFT = 0.35;

    static VolatilityNews of(DemoConfig config) {
        return config.informed() ? new VolatilityNews(config.seed(), DAILY_DEVIATION) : NONE;
    }

    /** What is added to the option's volatility today, 0.01 for a point. */
    double today(InstrumentView option) {
        return on(option, LocalDate.ofEpochDay(option.product.market.businessDay()));
    }

    double next(InstrumentView option) {
        LocalDate today = LocalDate.ofEpochDay(option.product.market.businessDay());
        return on(option, today.plusDays(today.getDayOfWeek() == DayOfWeek.FRIDAY ? 3 : 1));
    }

    /** A function of the date alone, so a restarted demo goes on with the same marks. */
    private double on(InstrumentView option, LocalDate date) {
        if (dailyDeviation == 0) {
            return 0;
        }
        long stream = new SplittableRandom(seed).nextLong() + 1_000_003L * option.spec.productId();
        double shift = 0;
        for (long day = date.toEpochDay() - MEMORY_DAYS; day <= date.toEpochDay(); day++) {
            shift = KEPT * shift + dailyDeviation * new SplittableRandom(stream + day).nextGaussian();
        }
        return Math.clamp(shift, -MAX_SHIFT, MAX_SHIFT);
    }
}
