package org.calx.index.times;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.calx.table.TableTime;

/**
 * The times of one series on one scale. Days stay the days that they are for the file's author: {@code 2024-06-05 00:00+02:00} is 5 June,
 * though it is 4 June in universal time.
 *
 * @param seconds of each row since 1970, on the local clock or in universal time
 * @param isUniversal whether they are in universal time, which is so only for times within the day that all have an offset
 */
public record SeriesClock(long[] seconds, boolean isUniversal) {
    /** A day on which the clock goes forward. */
    private static final long SHORTEST_DAY_SECONDS = 23 * 3_600;

    /** @param zone the series' local time, whose midnights a file may give in universal time */
    public static SeriesClock of(List<TableTime> times, ZoneId zone) {
        long[] written = times.stream()
                .mapToLong(time -> time.start().toEpochSecond(ZoneOffset.UTC))
                .toArray();
        if (times.isEmpty() || times.stream().anyMatch(time -> time.offset() == null)) {
            return new SeriesClock(written, false);
        }
        long[] universal = times.stream()
                .mapToLong(time -> time.start().toEpochSecond(time.offset()))
                .toArray();
        long[] distinct = Arrays.stream(universal).sorted().distinct().toArray();
        if (distinct.length > 1 && Spacing.of(distinct).seconds() < SHORTEST_DAY_SECONDS) {
            return new SeriesClock(universal, true);
        }
        boolean isLocalMidnight = Arrays.stream(distinct)
                .allMatch(second ->
                        LocalTime.ofInstant(Instant.ofEpochSecond(second), zone).equals(LocalTime.MIDNIGHT));
        if (isLocalMidnight) {
            Arrays.setAll(
                    written,
                    row -> universal[row]
                            + zone.getRules()
                                    .getOffset(Instant.ofEpochSecond(universal[row]))
                                    .getTotalSeconds());
        }
        return new SeriesClock(written, false);
    }
}
