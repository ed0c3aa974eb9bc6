package org.calx.app.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Random;
import org.calx.model.Currency;
import org.calx.venue.Preset;

/** Generated price files around a preset's typical prices. They are no market data, and each says so. */
final class RehearsalPrices {
    private static final int PROVIDERS = 6;
    private static final double DAILY_MOVE = 0.008;
    private static final double PROVIDER_STEP = 0.02;
    private static final double MODEL_STEP = 0.6;
    private static final int HOURS = 24;

    private RehearsalPrices() {}

    /** A random walk for each model, each cheaper than the one before, and providers a few percent apart. */
    static Path gpus(Path folder, Preset preset, LocalDate first, LocalDate last, long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder("date,provider,region,model,currency,unit,price,generated\n");
        double typical = (double) preset.typicalMicros(false) / Currency.MICROS;
        for (String model : preset.models()) {
            double price = typical;
            for (LocalDate day : first.datesUntil(last.plusDays(1)).toList()) {
                price *= Math.exp(DAILY_MOVE * random.nextGaussian());
                for (int provider = 0; provider < PROVIDERS; provider++) {
                    text.append(String.format(
                            Locale.ROOT,
                            "%s,simulated-%d,%s,%s,%s,gpu-hour,%.2f,1\n",
                            day,
                            provider + 1,
                            preset.region(),
                            model,
                            preset.currency(),
                            price * (1 + PROVIDER_STEP * (provider - PROVIDERS / 2.0))));
                }
            }
            typical *= MODEL_STEP;
        }
        return Files.writeString(folder.resolve("generated-gpu-prices.csv"), text);
    }

    /** Hours that are cheapest at noon, around a level that varies by the day. */
    static Path power(Path folder, Preset preset, LocalDate first, LocalDate last, long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder("# Generated prices, not market data.\ndate,hour_ending,price\n");
        for (LocalDate day : first.datesUntil(last.plusDays(1)).toList()) {
            double level = (double) preset.typicalMicros(true) / Currency.MICROS * (0.85 + 0.3 * random.nextDouble());
            for (int hour = 1; hour <= HOURS; hour++) {
                text.append(String.format(
                        Locale.ROOT,
                        "%s,%d,%.2f\n",
                        day,
                        hour,
                        level * (1 + 0.4 * Math.cos(2 * Math.PI * hour / HOURS))));
            }
        }
        return Files.writeString(folder.resolve("generated-power-prices.csv"), text);
    }
}
