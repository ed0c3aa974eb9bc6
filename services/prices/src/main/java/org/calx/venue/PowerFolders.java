package org.calx.venue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.calx.index.input.InputException;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.power.PowerZone;
import org.calx.index.venue.IndexValue;
import org.calx.index.venue.PriceFolder;
import org.calx.index.venue.ZoneValues;
import org.calx.venue.internal.fixing.SourceKeys;

/** A venue's power prices: the files of a folder, which all zones read, and those of a subfolder for each zone. */
final class PowerFolders {
    /** Collectors write day-ahead prices per MWh in a layout of their own, whatever the zone declares. */
    private static final Pattern COLLECTED = Pattern.compile("collected-.+-\\d{4}-\\d\\d\\.csv");

    private final PriceFolder shared;
    private final Map<PowerZone, PriceFolder> own = new LinkedHashMap<>();
    private final Map<PowerZone, List<IndexValue>> values = new HashMap<>();
    private final Map<PowerZone, String> problems = new LinkedHashMap<>();
    private final Map<String, DayEvidence> evidence = new HashMap<>();
    private Map<String, PowerSource> sources = Map.of();
    private volatile String problem;

    PowerFolders(Path folder, List<PowerZone> zones) {
        shared = new PriceFolder(folder);
        for (PowerZone zone : zones) {
            own.put(zone, new PriceFolder(folder.resolve(zone.code())));
            setEvidence(zone, new DayEvidence(zone.time()));
        }
    }

    private void setEvidence(PowerZone zone, DayEvidence days) {
        List.of(zone.baseIndex(), zone.peakIndex()).forEach(benchmark -> evidence.put(benchmark, days));
    }

    /** Sets the sources by zone code, before the first {@link #refresh}. */
    void declare(Map<String, PowerSource> declared) {
        sources = declared;
    }

    /** Reads what has changed. A file that cannot be used holds back the fixings of its zone. */
    void refresh(Consumer<String> log) throws IOException {
        boolean hasSharedChanged = shared.scan();
        for (Map.Entry<PowerZone, PriceFolder> zone : own.entrySet()) {
            if (zone.getValue().scan() || hasSharedChanged) {
                read(zone.getKey(), zone.getValue().files(), log);
            }
        }
        problem = problems.isEmpty() ? null : String.join("; ", problems.values());
    }

    private void read(PowerZone zone, List<Path> files, Consumer<String> log) {
        List<Path> all = new ArrayList<>(files);
        all.addAll(shared.files());
        PowerSource source = sources.getOrDefault(zone.code(), PowerSource.DEFAULT);
        if (!source.market().equals(PowerSource.DEFAULT.market())) {
            all.removeIf(PowerFolders::isCollected);
        }
        DayEvidence days = new DayEvidence(zone.time());
        try {
            values.put(
                    zone,
                    ZoneValues.of(
                            zone,
                            file -> isCollected(file) ? PowerSource.DEFAULT : source,
                            all,
                            own.size() == 1 ? List.of() : shared.files(),
                            days,
                            notice -> log.accept(SourceKeys.withKeys(notice, zone.code()))));
            setEvidence(zone, days);
            problems.remove(zone);
        } catch (InputException e) {
            evidence.keySet().removeIf(zone::hasIndex);
            problems.put(zone, SourceKeys.withKeys(e.getMessage(), zone.code()));
            log.accept("no power fixings: " + problems.get(zone));
        }
    }

    private static boolean isCollected(Path file) {
        return COLLECTED.matcher(file.getFileName().toString()).matches();
    }

    /** Whether every change that has been seen has also been read. */
    boolean isSettled() {
        return shared.isSettled() && own.values().stream().allMatch(PriceFolder::isSettled);
    }

    /** By benchmark, of the zones whose files can all be read. */
    Map<String, DayEvidence> evidence() {
        return Map.copyOf(evidence);
    }

    /** A message for each file that gave its zone no price. */
    List<String> unusedFiles() {
        return own.keySet().stream()
                .filter(zone -> evidence.containsKey(zone.baseIndex()))
                .flatMap(zone -> evidence.get(zone.baseIndex()).unusedFiles().stream()
                        .map(message -> SourceKeys.withKeys(message, zone.code())))
                .toList();
    }

    List<IndexValue> values() {
        return values.values().stream().flatMap(List::stream).toList();
    }

    /** Null if there is none. Any thread may ask. */
    String problem() {
        return problem;
    }
}
