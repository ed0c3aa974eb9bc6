package org.calx.app.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.calx.maker.port.PortDoor;
import org.calx.maker.port.WireRecorder;
import org.calx.model.MakerDuty;

/**
 * A venue elsewhere, with what its section of a maker's file says whatever its type is.
 *
 * @param wire where its sessions are recorded, if they are
 * @param duties what is owed there, by product
 */
public record PortSection(PortDoor door, Optional<WireRecorder.Shelf> wire, Map<String, MakerDuty> duties) {
    /** Its keys. */
    static final Set<String> KEYS = Set.of("wire", "duties");

    private static final Set<String> DUTY_KEYS = Set.of(
            "months",
            "strikes",
            "least-series",
            "lots",
            "spread-ticks",
            "spread-share",
            "time-share",
            "answer-share",
            "answer",
            "shown",
            "fill-grace",
            "last-days-free");
    private static final long LEAST_BYTES = 1L << 20;
    private static final long USUAL_BYTES = 256L << 20;
    private static final int MOST_SERIES = 1_000;
    private static final int MOST = 1_000_000;
    private static final Duration USUAL_ANSWER = Duration.ofSeconds(10);

    /** @param place of the venue in the file @param recordings the venue's folder of those */
    static PortSection read(ConfigFile config, String place, PortDoor door, List<String> products, Path recordings) {
        return new PortSection(
                door, wire(config, place + ".wire", recordings), duties(config, place + ".duties", products));
    }

    private static Optional<WireRecorder.Shelf> wire(ConfigFile config, String place, Path recordings) {
        if (!config.has(place)) {
            return Optional.empty();
        }
        config.refuseUnknown(place, Set.of("folder", "size"));
        long bytes = config.bytes(place + ".size", USUAL_BYTES);
        if (bytes < LEAST_BYTES) {
            throw config.wrong(place + ".size", "must be 1m at least");
        }
        Path folder = config.optionalPath(place + ".folder").orElse(recordings.resolve("wire"));
        return Optional.of(new WireRecorder.Shelf(folder, bytes));
    }

    private static Map<String, MakerDuty> duties(ConfigFile config, String place, List<String> products) {
        Map<String, MakerDuty> duties = new TreeMap<>();
        if (config.has(place)) {
            config.refuseUnknown(place, Set.copyOf(products));
            config.names(place).forEach(code -> duties.put(code, duty(config, place + ".\"" + code + "\"")));
        }
        return duties;
    }

    private static MakerDuty duty(ConfigFile config, String place) {
        config.refuseUnknown(place, DUTY_KEYS);
        String at = place + ".";
        int spreadTicks = config.whole(at + "spread-ticks", 1, MOST, 0);
        int spreadBps = bps(config, at + "spread-share", 10);
        if (spreadTicks == 0 && spreadBps == 0) {
            throw config.wrong(place, "must have spread-ticks or spread-share");
        }
        int timeBps = bps(config, at + "time-share", 1);
        int answerBps = bps(config, at + "answer-share", 1);
        if (timeBps == 0 && answerBps == 0) {
            throw config.wrong(place, "must have time-share or answer-share");
        }
        return new MakerDuty(
                0,
                0,
                true,
                config.whole(at + "months", 1, MOST_SERIES, MOST_SERIES),
                config.whole(at + "strikes", 1, MOST_SERIES, MOST_SERIES),
                config.whole(at + "least-series", 0, MOST_SERIES, 0),
                config.whole(at + "lots", 1, MOST),
                spreadTicks,
                spreadBps,
                timeBps,
                answerBps,
                ns(config, at + "answer", Duration.ofMillis(1), USUAL_ANSWER),
                ns(config, at + "shown", Duration.ZERO, Duration.ZERO),
                ns(config, at + "fill-grace", Duration.ZERO, Duration.ZERO),
                config.whole(at + "last-days-free", 0, MOST_SERIES, 0),
                0,
                0);
    }

    private static int bps(ConfigFile config, String key, double most) {
        return (int) Math.round(MakerDuty.WHOLE_BPS * config.number(key, 0, most, 0));
    }

    private static long ns(ConfigFile config, String key, Duration least, Duration otherwise) {
        return config.duration(key, least, Duration.ofHours(1), otherwise).toNanos();
    }
}
