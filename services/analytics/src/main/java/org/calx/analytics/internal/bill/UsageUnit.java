package org.calx.analytics.internal.bill;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A unit of time in a bill.
 *
 * @param seconds in one unit
 * @param isPerGpu whether it counts GPUs, and not instances
 */
record UsageUnit(long seconds, boolean isPerGpu) {
    private static final Pattern OTHER = Pattern.compile("[kmgt]i?b|byte|cpu|core|milli|micro");
    private static final Pattern BLOCK = Pattern.compile("^(\\d{1,6})\\h");

    /**
     * Reads a unit such as {@code Hrs}, {@code GPU-Hours} or {@code 100 Hours}. A blank one is an hour.
     *
     * @param countsBlocks whether a leading number multiplies the quantity
     * @return empty if it is no time of an instance or a GPU
     */
    static Optional<UsageUnit> of(String written, boolean countsBlocks) {
        String unit = written.toLowerCase(Locale.ROOT);
        Duration one;
        if (OTHER.matcher(unit).find()) {
            return Optional.empty();
        } else if (unit.isEmpty()
                || unit.matches(".*(hour|stunde|heure|hora|小时|時間|卡时).*")
                || unit.matches("(.*[^a-z])?(h|hrs?)")) {
            one = Duration.ofHours(1);
        } else if (unit.contains("minute")) {
            one = Duration.ofMinutes(1);
        } else if (unit.contains("second") || "s".equals(unit)) {
            one = Duration.ofSeconds(1);
        } else if (unit.contains("day")) {
            one = Duration.ofDays(1);
        } else {
            return Optional.empty();
        }
        Matcher block = BLOCK.matcher(unit);
        int count = countsBlocks && block.find() ? Integer.parseInt(block.group(1)) : 1;
        return Optional.of(new UsageUnit(one.toSeconds() * count, unit.contains("gpu") || unit.contains("卡时")));
    }
}
