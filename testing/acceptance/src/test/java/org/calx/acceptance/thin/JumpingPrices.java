package org.calx.acceptance.thin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.calx.index.IndexFixing;

/** The bundled real list prices, continued with simulated ones: all providers jump together, about once a week. */
final class JumpingPrices {
    static final LocalDate LAST_REAL_DATE = LocalDate.of(2026, 8, 10);

    /** Hedge allows for 30 %. The real prices, and the index's pull towards their level, add up to 3 %. */
    private static final double MAX_MOVE = 0.26;

    private static final int MEAN_DAYS_BETWEEN_JUMPS = 7;
    private static final int PRICE_COLUMN = 3;

    /** Each date's prices as a multiple of the last real ones. */
    private final NavigableMap<LocalDate, Double> factors = new TreeMap<>();

    JumpingPrices(Plan plan, RandomGenerator random) {
        boolean isFunded = plan.kind() == Plan.Kind.FUNDED;
        // A customer who withdraws all gains meets the stress from the best price so far, so that range is narrower.
        double low = isFunded ? 1 - MAX_MOVE : 1 / (1 + MAX_MOVE * random.nextInt(3) / 2);
        double high = (1 + MAX_MOVE) * (isFunded ? 1 : low);
        LocalDate shockDate = LAST_REAL_DATE.plusDays(random.nextInt(1, 21));
        double shock = plan.hedgedLots() > 0 ? random.nextDouble(1.5, 1.9) : random.nextDouble(0.52, 0.6);
        double factor = 1;
        LocalDate end = plan.month().atEndOfMonth().plusWeeks(1);
        for (LocalDate date : LAST_REAL_DATE.plusDays(1).datesUntil(end).toList()) {
            if (plan.kind() == Plan.Kind.BEYOND_STRESS) {
                factor = date.isBefore(shockDate) ? 1 : shock;
            } else if (random.nextInt(MEAN_DAYS_BETWEEN_JUMPS) == 0) {
                factor = List.of(low, high, random.nextDouble(low, high)).get(random.nextInt(3));
            }
            factors.put(date, factor);
        }
    }

    /** One jump, to a multiple of the last real prices. */
    JumpingPrices(Plan plan, LocalDate jumpDate, double factor) {
        LAST_REAL_DATE
                .plusDays(1)
                .datesUntil(plan.month().atEndOfMonth().plusWeeks(1))
                .forEach(date -> factors.put(date, date.isBefore(jumpDate) ? 1 : factor));
    }

    /** The list prices of a date after the last real one, as a multiple of those. */
    double factor(LocalDate date) {
        return factors.get(date);
    }

    String csv() throws IOException {
        String real;
        try (InputStream bundled = IndexFixing.class.getResourceAsStream("gpu-prices.csv")) {
            real = new String(bundled.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<String> offers =
                real.lines().filter(row -> row.startsWith(LAST_REAL_DATE + ",")).toList();
        StringBuilder csv = new StringBuilder("# Rows after " + LAST_REAL_DATE + " are simulated.\n" + real);
        factors.forEach((date, factor) -> offers.forEach(offer -> {
            String[] cells = offer.split(",");
            cells[0] = date.toString();
            cells[PRICE_COLUMN] = String.format(Locale.ROOT, "%.4f", Double.parseDouble(cells[PRICE_COLUMN]) * factor);
            csv.append(String.join(",", cells)).append('\n');
        }));
        return csv.toString();
    }
}
