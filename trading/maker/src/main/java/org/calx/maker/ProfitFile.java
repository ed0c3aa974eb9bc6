package org.calx.maker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the date's profit for the maker's next start, so that a restart neither renews the loss limit nor ends its breach. */
final class ProfitFile {
    /** A position in units, negative if short, and its mark per unit. */
    private record Held(long units, long markMicros) {}

    /** A date's latest and lowest profit, and the positions by their terms, since a connector may number them otherwise. */
    private record Day(int businessDay, long profitMicros, long minProfitMicros, Map<String, Held> held) {}

    private final Path path;
    private Day day = new Day(0, 0, 0, Map.of());

    ProfitFile(Path path) {
        this.path = path;
    }

    /**
     * Returns what to decide before the first picture: the date's opening and its lowest point, as pictures without months. They are
     * recorded like others, so a replay needs no other file. The earlier positions' moves since then count as profit.
     */
    List<Picture> resume(Picture first) {
        try {
            String line = Files.exists(path)
                    ? Files.readString(path).lines().findFirst().orElse("")
                    : "";
            day = line.isEmpty() ? day : JsonMapper.shared().readValue(line, Day.class);
        } catch (IOException | JacksonException e) {
            throw new VenueRefusal(path + " cannot be read; delete it to count today's loss from now", e);
        }
        if (day.businessDay() != first.businessDay()) {
            return List.of();
        }
        long openingMicros = first.equityMicros() - day.profitMicros();
        for (Map.Entry<String, Held> now : held(first, true).entrySet()) {
            if (day.held().get(now.getKey()) instanceof Held before) {
                openingMicros -= before.units() * (now.getValue().markMicros() - before.markMicros());
            }
        }
        return List.of(withEquity(first, openingMicros), withEquity(first, openingMicros + day.minProfitMicros()));
    }

    private static Picture withEquity(Picture now, long micros) {
        return new Picture(
                now.timeNs(),
                0,
                now.businessDay(),
                micros,
                now.feesMicros(),
                now.depositedMicros(),
                List.of(),
                now.vitals());
    }

    /** Stores a change. Only the first line counts, so the file is never truncated and a killed process leaves it whole. */
    void save(Picture picture, long profitMicros) {
        long minMicros = Math.min(profitMicros, day.businessDay() == picture.businessDay() ? day.minProfitMicros() : 0);
        Day before = day;
        day = new Day(picture.businessDay(), profitMicros, minMicros, held(picture, false));
        try {
            if (!day.equals(before)) {
                Files.writeString(path, JsonMapper.shared().writeValueAsString(day) + "\n", StandardOpenOption.CREATE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be written", e);
        }
    }

    private static Map<String, Held> held(Picture picture, boolean includesFlat) {
        Map<String, Held> held = new HashMap<>();
        for (Month month : picture.months()) {
            // A quarter ends with its last month, but has more hours.
            String size = " " + month.unitsPerLot();
            held.put(
                    month.expiry().name() + size,
                    new Held(month.holding().lots() * month.unitsPerLot(), month.markMicros()));
            for (Option option : month.options()) {
                if (includesFlat || option.holding().lots() != 0) {
                    String terms =
                            month.name(option) + size + (option.isCall() ? " C " : " P ") + option.strikeMicros();
                    held.put(terms, new Held(option.holding().lots() * month.unitsPerLot(), option.markMicros()));
                }
            }
        }
        held.values().removeIf(each -> each.markMicros() == 0);
        return held;
    }
}
