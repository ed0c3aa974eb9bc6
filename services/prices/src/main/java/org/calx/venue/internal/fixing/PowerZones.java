package org.calx.venue.internal.fixing;

import com.typesafe.config.ConfigUtil;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.PeakKeys;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.power.PowerZone;
import org.calx.model.Currency;
import org.calx.table.internal.CurrencyText;
import org.calx.table.internal.Underlying;

/** The section {@code power-zones}. */
public final class PowerZones {
    public static final String SECTION = "power-zones";

    private static final Set<String> KEYS = Set.of("names", "currency", "time-zone", "peak", "floor", "cap", "source");
    private static final int MICRO_DIGITS = 6;
    private static final long MAX_MICROS = 1_000_000_000L * Currency.MICROS;

    private PowerZones() {}

    /** By code; the default zone if the file has no such section. @throws org.calx.app.UserError naming the key that is wrong */
    public static List<PowerZone> read(ConfigFile file) {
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
        Optional<String> stated =
                CurrencyText.statedIn(SourceKeys.read(file, code).unit().text());
        if (stated.isPresent() && !CurrencyText.codes(stated.get()).contains(currency)) {
            throw file.wrong(place + ".source.unit", "is in " + stated.get() + ", and the zone is in " + currency);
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

    /**
     * The section for a new venue. It is a comment if the default zone has the default source.
     *
     * @param preset the text of a preset's zone
     */
    public static String text(Optional<String> preset, PowerZone zone, PowerSource source) {
        String definition = preset.orElse("  %s { names = [%s], currency = %s, time-zone = \"%s\" }"
                .formatted(zone.code(), zone.names().getFirst(), zone.currency(), zone.time()));
        String section = SECTION + " {\n" + definition + "\n  " + zone.code() + "." + SourceKeys.text(source) + "\n}\n";
        return "\n# Each zone has the benchmarks CODEBASE and CODEPEAK, from the files in prices/power. Its source says how to read them.\n"
                + (preset.isEmpty() && source.equals(PowerSource.DEFAULT)
                        ? section.replaceAll("(?m)^", "# ")
                        : section);
    }

    private static long limit(ConfigFile file, String key, long otherwise) {
        return file.has(key) ? file.decimal(key, MICRO_DIGITS, -MAX_MICROS, MAX_MICROS) : otherwise;
    }

    public static ZoneId timeZone(ConfigFile file, String key) {
        try {
            return ZoneId.of(file.text(key));
        } catch (DateTimeException _) {
            throw file.wrong(key, "must be a time zone such as America/Chicago, not " + file.text(key));
        }
    }
}
