package org.calx.venue;

import com.typesafe.config.ConfigUtil;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.PeakKeys;
import org.calx.index.power.PowerZone;
import org.calx.model.Currency;
import org.calx.table.internal.Underlying;

/** The section {@code power-zones}. */
final class PowerZones {
    static final String SECTION = "power-zones";

    private static final Set<String> KEYS = Set.of("names", "currency", "time-zone", "peak", "floor", "cap");
    private static final int MICRO_DIGITS = 6;
    private static final long MAX_MICROS = 1_000_000_000L * Currency.MICROS;

    private PowerZones() {}

    /** By code; the default zone if the file has no such section. @throws org.calx.app.UserError naming the key that is wrong */
    static List<PowerZone> read(ConfigFile file) {
        return file.has(SECTION)
                ? file.names(SECTION).stream()
                        .sorted()
                        .map(code -> zone(file, code))
                        .toList()
                : List.of(PowerZone.DEFAULT);
    }

    private static PowerZone zone(ConfigFile file, String code) {
        String place = SECTION + "." + ConfigUtil.quoteString(code);
        if (!code.matches("[A-Z][A-Z0-9]{0,7}")) {
            throw file.wrong(place, "must be named with up to 8 capitals and digits, such as SE3");
        }
        file.refuseUnknown(place, KEYS);
        String currency = file.text(place + ".currency");
        if (!Underlying.isCurrency(currency)) {
            throw file.wrong(place + ".currency", "must be a currency code such as EUR, not " + currency);
        }
        long floorMicros = limit(file, place + ".floor", Long.MIN_VALUE);
        long capMicros = limit(file, place + ".cap", Long.MAX_VALUE);
        if (floorMicros >= capMicros) {
            throw file.wrong(place + ".cap", "must be above the floor");
        }
        List<String> names = file.texts(place + ".names");
        return new PowerZone(
                code,
                names.isEmpty() ? List.of(code) : names,
                currency,
                timeZone(file, place + ".time-zone"),
                PeakKeys.read(file, place + ".peak"),
                floorMicros,
                capMicros);
    }

    private static long limit(ConfigFile file, String key, long otherwise) {
        return file.has(key) ? file.decimal(key, MICRO_DIGITS, -MAX_MICROS, MAX_MICROS) : otherwise;
    }

    static ZoneId timeZone(ConfigFile file, String key) {
        try {
            return ZoneId.of(file.text(key));
        } catch (DateTimeException _) {
            throw file.wrong(key, "must be a time zone such as America/Chicago, not " + file.text(key));
        }
    }
}
