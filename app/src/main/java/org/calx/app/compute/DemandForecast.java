package org.calx.app.compute;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.fleet.internal.KeepRule;
import org.calx.index.forecast.SeriesFile;
import org.calx.index.forecast.SeriesForecast;
import org.calx.index.input.InputException;

/** The GPUs that {@code keep} expects to need, from a file of those that past hours have needed. */
record DemandForecast(Path file, KeepRule rule, Consumer<String> notices) {
    private static final int DAY_HOURS = 24;
    private static final int MIN_DAYS = 21;
    private static final int MAX_DAYS = 120;
    private static final int MAX_AGE_DAYS = 7;

    /**
     * Reads the file, and forecasts each hour from the present one to the rule's horizon.
     *
     * @return GPUs in the nearest number of whole nodes, by the start of their hour in seconds
     * @throws UserError if the file is no recent hourly history
     */
    NavigableMap<Long, Long> gpusByHour(long nowS) {
        SeriesFile.Series series = read();
        long lastS = KeepRule.nextHourS(series.steps().last()) - KeepRule.HOUR_S;
        require(
                lastS <= nowS && nowS - lastS <= MAX_AGE_DAYS * DAY_HOURS * KeepRule.HOUR_S,
                "must end within the last " + MAX_AGE_DAYS + " days, not at " + Instant.ofEpochSecond(lastS)
                        + "; times without a zone are UTC");
        double[] all = series.values();
        double[] recent = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_DAYS * DAY_HOURS), all.length);
        double[] ahead =
                SeriesForecast.hourly().forecast(recent, (int) ((rule.horizonS(nowS) - lastS) / KeepRule.HOUR_S));
        NavigableMap<Long, Long> gpus = new TreeMap<>();
        for (int hour = 0; hour <= ahead.length; hour++) {
            double value = Math.clamp(hour == 0 ? all[all.length - 1] : ahead[hour - 1], 0, rule.maxGpus());
            gpus.put(lastS + hour * KeepRule.HOUR_S, Math.round(value / rule.nodeGpus()) * rule.nodeGpus());
        }
        return gpus.tailMap(nowS - KeepRule.HOUR_S, false);
    }

    private SeriesFile.Series read() {
        Map<String, SeriesFile.Series> all;
        try {
            all = SeriesFile.read(file, "gpus", List.of(), ZoneOffset.UTC, 1, notices);
        } catch (InputException e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
        require(!all.isEmpty(), "has no numbers in its column gpus");
        require(all.size() == 1, "must have one series, not " + all.size());
        SeriesFile.Series series = all.values().iterator().next();
        series.notes().forEach(note -> notices.accept(file + ": " + note));
        require(
                series.steps().spacing().seconds() == KeepRule.HOUR_S && series.values().length >= MIN_DAYS * DAY_HOURS,
                "must have a row with its time for each hour of at least " + MIN_DAYS + " days");
        require(Arrays.stream(series.values()).allMatch(gpus -> gpus >= 0), "must have no negative gpus");
        return series;
    }

    private void require(boolean condition, String rest) {
        if (!condition) {
            throw new UserError(ExitCode.USAGE, file + " " + rest);
        }
    }
}
