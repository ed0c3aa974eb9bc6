package org.calx.index.power;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The series of a file of power prices. A zone that the file holds for several auctions, countries or markets is several series, each named
 * after the zone and the cells that differ. A series that only repeats the zone's first, as Luxembourg repeats Germany, is dropped.
 */
final class PowerSeries {
    /** The coupled day-ahead auction in ENTSO-E's column Sequence, whose price is the zone's. */
    private static final Pattern MAIN_AUCTION = Pattern.compile("(?i)(sequence )+1|without sequence");

    private final Supplier<ZonePrices> empty;
    /** By name in capitals: a zone is the same however a row spells it, and has the name of its first row. */
    private final Map<String, Zone> zones = new LinkedHashMap<>();

    private record Zone(String name, Map<List<String>, ZonePrices> variants) {}

    PowerSeries(Supplier<ZonePrices> empty) {
        this.empty = empty;
    }

    /** @param keys the row's cells in the further columns that tell series apart */
    ZonePrices of(String zone, List<String> keys) {
        List<String> variant = keys.stream()
                .map(key -> MAIN_AUCTION.matcher(key).matches() ? "" : key)
                .toList();
        return zones.computeIfAbsent(
                        Normalizer.normalize(zone, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT),
                        _ -> new Zone(zone, new LinkedHashMap<>()))
                .variants
                .computeIfAbsent(variant, _ -> empty.get());
    }

    boolean isEmpty() {
        return zones.isEmpty();
    }

    /** Gives the prices to the sink, series by series. */
    void give(Consumer<PowerPrice> sink, Consumer<String> notices) {
        for (Zone zone : zones.values()) {
            Map<List<String>, ZonePrices> variants = zone.variants;
            ZonePrices first = variants.values().iterator().next();
            variants.values().removeIf(prices -> prices != first && prices.repeats(first));
            List<String> names = new ArrayList<>();
            variants.forEach((keys, prices) -> {
                names.add(name(zone, keys));
                prices.give(names.getLast(), sink, notices);
            });
            if (names.size() > 1) {
                notices.accept(zone.name + " has " + names.size() + " series: " + String.join(", ", names));
            }
        }
    }

    private static String name(Zone zone, List<String> keys) {
        return IntStream.range(0, keys.size())
                .filter(at -> !keys.get(at).isEmpty())
                .filter(at -> zone.variants.keySet().stream()
                        .anyMatch(other -> !other.get(at).equals(keys.get(at))))
                .mapToObj(at -> " " + ZoneNames.ofCell(keys.get(at)))
                .collect(Collectors.joining("", zone.name, ""));
    }
}
