package org.calx.grid.green;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.calx.app.CsvTable;

/** Reads the column {@code hour_utc} of a user's file. */
public final class Hours {
    private static final Pattern HOUR = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d)(:00){0,2}(Z|\\+00:?00)?");

    private Hours() {}

    /** The start of a row's hour, in seconds since 1970-01-01. @throws UserError naming the line if it is no whole UTC hour */
    public static long startS(CsvTable table, int row) {
        String text = table.text(row, "hour_utc");
        java.util.regex.Matcher hour = HOUR.matcher(text);
        try {
            return Instant.parse(hour.matches() ? hour.group(1) + "T" + hour.group(2) + ":00:00Z" : "")
                    .getEpochSecond();
        } catch (DateTimeParseException e) {
            throw table.refuseRow(row, "hour_utc must be a whole UTC hour such as 2027-01-15T13:00Z, not " + text);
        }
    }
}
