package org.calx.index.venue;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.index.DecimalMicros;
import org.calx.index.input.InputException;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.internal.power.PowerReading;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.internal.power.PowerUnit;
import org.calx.index.power.Holidays;
import org.calx.index.power.PowerAverages;
import org.calx.index.power.PowerBlock;
import org.calx.index.power.PowerPrice;
import org.calx.index.power.PowerPriceReader;
import org.calx.index.power.PowerZone;
import org.calx.table.internal.CurrencyText;

/** The benchmarks of a power zone. */
public final class ZoneValues {
    private static final int DAY_LENGTH = "2026-07-31".length();
    private static final int MAX_NAMED = 5;

    private static final String UNNAMED = "the file's zone";

    private ZoneValues() {}

    /**
     * Base and peak of the days that the files cover completely.
     *
     * @throws InputException if a file cannot be read, states another currency, or has a price beyond the zone's floor or cap
     */
    public static List<IndexValue> of(PowerZone zone, List<Path> files, Consumer<String> notices) {
        return of(zone, files, List.of(), notices);
    }

    /** The same. @param shared those of the files that other zones read too, so that their rows must name a zone */
    public static List<IndexValue> of(PowerZone zone, List<Path> files, List<Path> shared, Consumer<String> notices) {
        PowerSource source = PowerSource.ofCommand(PowerSource.DEFAULT.market(), PowerUnit.MWH, Optional.empty());
        return of(zone, _ -> source, files, shared, new DayEvidence(zone.time()), notices);
    }

    /**
     * The same for files of declared sources.
     *
     * @param evidence takes what the files show besides the values
     */
    public static List<IndexValue> of(
            PowerZone zone,
            Function<Path, PowerSource> sources,
            List<Path> files,
            List<Path> shared,
            DayEvidence evidence,
            Consumer<String> notices) {
        PowerAverages averages =
                new PowerAverages(zone.time(), Holidays.of("none").orElseThrow(), zone.peak());
        for (Path file : files) {
            Set<PowerPrice> prices = new LinkedHashSet<>();
            Set<String> others = new TreeSet<>();
            Consumer<PowerPrice> sink = price -> {
                if (zone.isCalled(price.zone())) {
                    prices.add(price);
                } else {
                    others.add(price.zone());
                }
            };
            String unnamed = shared.contains(file) ? UNNAMED : zone.names().getFirst();
            PowerReading reading = PowerPriceReader.readSource(
                    file, unnamed, zone.time(), List.of(), sources.apply(file), sink, notices);
            if (others.contains(UNNAMED)) {
                throw new InputException(
                        file + " names no zone, and the venue has several; move it into the subfolder of its zone");
            }
            reading.currencies()
                    .forEach((name, stated) -> checkCurrency(file, zone, zone.isCalled(name) ? stated : Set.of()));
            if (prices.isEmpty() && !shared.contains(file)) {
                String message =
                        file + " has no prices of zone " + zone.code() + " (" + String.join(", ", zone.names()) + ")";
                notices.accept(message);
                evidence.addUnusedFile(
                        message + ", but of " + others.stream().limit(MAX_NAMED).toList()
                                + "; remove it, add to the zone's names, or give --map-column price=COLUMN");
            }
            for (PowerPrice price : prices) {
                checkLimits(file, zone, price);
                averages.add(new PowerPrice(zone.code(), price.start(), price.minutes(), price.priceMicros()));
                evidence.add(file, price.start(), price.minutes(), price.priceMicros(), reading.doubt());
            }
        }
        return wholeDays(zone, averages);
    }

    private static List<IndexValue> wholeDays(PowerZone zone, PowerAverages averages) {
        return averages.all().stream()
                .filter(one -> one.period().length() == DAY_LENGTH
                        && one.block() != PowerBlock.OFFPEAK
                        && one.missingMinutes() == 0)
                .map(one -> new IndexValue(
                        zone.code() + one.block(), LocalDate.parse(one.period()), one.priceMicros(), (int)
                                (one.minutes() / 60)))
                .toList();
    }

    private static void checkCurrency(Path file, PowerZone zone, Set<String> stated) {
        for (String word : stated) {
            if (!CurrencyText.codes(word).contains(zone.currency())) {
                throw new InputException(file + " states its prices in " + word + ", but those of power zone "
                        + zone.code() + " are in " + zone.currency()
                        + "; it needs a zone of its own, from power-zones in venue.conf or from a preset");
            }
        }
    }

    private static void checkLimits(Path file, PowerZone zone, PowerPrice price) {
        boolean isLow = price.priceMicros() < zone.floorMicros();
        if (isLow || price.priceMicros() > zone.capMicros()) {
            throw new InputException("%s: the price %s at %s is %s of power zone %s, %s"
                    .formatted(
                            file,
                            DecimalMicros.text(price.priceMicros()),
                            price.start().atZone(zone.time()).toLocalDateTime(),
                            isLow ? "below the floor" : "above the cap",
                            zone.code(),
                            DecimalMicros.text(isLow ? zone.floorMicros() : zone.capMicros())));
        }
    }
}
