package org.calx.venue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.index.input.InputException;
import org.calx.index.power.PowerZone;
import org.calx.index.venue.IndexValue;
import org.calx.index.venue.PriceFolder;
import org.calx.index.venue.ZoneValues;

/** A venue's power prices: the files of a folder, which all zones read, and those of a subfolder for each zone. */
final class PowerFolders {
    private final PriceFolder shared;
    private final Map<PowerZone, PriceFolder> own = new LinkedHashMap<>();
    private final Map<PowerZone, List<IndexValue>> values = new HashMap<>();
    private final Map<PowerZone, String> problems = new LinkedHashMap<>();
    private volatile String problem;

    PowerFolders(Path folder, List<PowerZone> zones) {
        shared = new PriceFolder(folder);
        zones.forEach(zone -> own.put(zone, new PriceFolder(folder.resolve(zone.code()))));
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
        try {
            values.put(zone, ZoneValues.of(zone, all, own.size() == 1 ? List.of() : shared.files(), log));
            problems.remove(zone);
        } catch (InputException e) {
            problems.put(zone, e.getMessage());
            log.accept("no power fixings: " + e.getMessage());
        }
    }

    List<IndexValue> values() {
        return values.values().stream().flatMap(List::stream).toList();
    }

    /** Null if there is none. Any thread may ask. */
    String problem() {
        return problem;
    }
}
