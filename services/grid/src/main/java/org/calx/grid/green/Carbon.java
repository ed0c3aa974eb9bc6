package org.calx.grid.green;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.app.CsvTable;
import org.calx.app.UserError;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Lease;

/** The hourly carbon intensity of regions, from the operator's file. */
public final class Carbon {
    private static final System.Logger LOG = System.getLogger(Carbon.class.getName());
    private static final double JOULES_PER_KWH = 3_600_000;
    private static final int DAY_HOURS = 24;
    private static final int FORECAST_DAYS = 7;
    private static final List<String> COLUMNS = List.of("zone", "hour_utc", "g_co2_per_kwh_lifecycle");

    private final Optional<Path> file;
    private Map<String, Map<Long, Double>> grams = Map.of();
    private long modifiedMs;

    /** Reads the file, if there is one. @throws UserError if it is wrong */
    public Carbon(Optional<Path> file) {
        this.file = file;
        file.ifPresent(this::read);
    }

    /** Reads the file again if it has changed, and keeps the old values if it is wrong. */
    public void refresh() {
        try {
            file.filter(path -> path.toFile().lastModified() != modifiedMs).ifPresent(this::read);
        } catch (UserError e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        }
    }

    private void read(Path path) {
        modifiedMs = path.toFile().lastModified();
        CsvTable table = CsvTable.read(path);
        table.requireColumns(COLUMNS);
        Map<String, Map<Long, Double>> read = new HashMap<>();
        for (int row = 0; row < table.size(); row++) {
            read.computeIfAbsent(table.text(row, "zone").toUpperCase(Locale.ROOT), _ -> new HashMap<>())
                    .put(Hours.startS(table, row) / Amounts.HOUR_S, table.notNegative(row, COLUMNS.getLast()));
        }
        grams = read;
    }

    /** The mean in g/kWh over the hours of an interval, if all are known. A missing hour takes the same hour of the latest of seven days before. */
    public Optional<Double> meanIntensity(String region, long fromS, long toS) {
        Map<Long, Double> hours = grams.getOrDefault(region, Map.of());
        double sum = 0;
        int count = 0;
        for (long hour = fromS / Amounts.HOUR_S; hour * Amounts.HOUR_S < toS; hour++, count++) {
            Double value = null;
            for (int days = 0; value == null && days <= FORECAST_DAYS; days++) {
                value = hours.get(hour - days * DAY_HOURS);
            }
            if (value == null) {
                return Optional.empty();
            }
            sum += value;
        }
        return Optional.of(sum / Math.max(1, count));
    }

    /** The emissions of a lease's reported energy, if each of its hours is in the file. */
    public Optional<Long> emissionsG(Lease lease) {
        double sum = 0;
        for (Map.Entry<String, TreeMap<Long, Long>> region : lease.energyJ.entrySet()) {
            for (Map.Entry<Long, Long> hour : region.getValue().entrySet()) {
                Double intensity = grams.getOrDefault(region.getKey(), Map.of()).get(hour.getKey());
                if (intensity == null) {
                    return Optional.empty();
                }
                sum += hour.getValue() / JOULES_PER_KWH * intensity;
            }
        }
        return lease.energyJ.isEmpty() ? Optional.empty() : Optional.of(Math.round(sum));
    }
}
