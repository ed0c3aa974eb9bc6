package org.calx.index.times;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the header of a market's export says of its times.
 *
 * @param zone the market's local time
 * @param isMonthFirst whether {@code 01/02/2025} is in January
 */
public record HeaderClock(ZoneId zone, boolean isMonthFirst) {
    private record Sign(Pattern column, HeaderClock clock) {
        Sign(String column, String zone) {
            this(Pattern.compile(column), new HeaderClock(ZoneId.of(zone), zone.startsWith("America/")));
        }
    }

    private static final List<Sign> SIGNS = List.of(
            new Sign(".*\\((cet|cest|cet/cest|mez|mesz)\\).*|.*_cet", "Europe/Berlin"),
            new Sign(".*\\((eet|eest|eet/eest)\\).*", "Europe/Helsinki"),
            new Sign(".*\\((wet|west|wet/west)\\).*", "Europe/Lisbon"),
            // ERCOT; PJM and NYISO.
            new Sign("settlement ?point ?price", "America/Chicago"),
            new Sign("datetime_(beginning|ending)_ept|lbmp \\(.*", "America/New_York"));

    /** Empty if no column names a time zone or belongs to a known market's export. */
    public static Optional<HeaderClock> of(List<String> header) {
        return header.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .flatMap(name ->
                        SIGNS.stream().filter(sign -> sign.column.matcher(name).matches()))
                .map(Sign::clock)
                .findFirst();
    }
}
