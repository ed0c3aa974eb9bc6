package org.calx.protocols.venue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenuePort;
import org.calx.connect.fix.FixEndpoint;
import org.calx.connect.internal.rpc.Rates;
import org.calx.maker.port.Throttle;

/** The venue type {@code fix}. */
public final class FixVenues implements VenueFactory {
    @Override
    public String type() {
        return "fix";
    }

    @Override
    public Set<String> configKeys() {
        return Set.of(
                "address",
                "version",
                "sender",
                "target",
                "user",
                "password",
                "account",
                "tls",
                "authorities",
                "heartbeat",
                "reset-on-logon",
                "day-start",
                "positions",
                "features",
                "marks",
                "rate-limit",
                "burst",
                OrderNames.KEY);
    }

    @Override
    public VenuePort create(ConfigFile config, String section, Path folder) {
        String at = section + ".";
        String version = config.text(at + "version", "4.4");
        if (!Set.of("4.4", "5.0", "5.0SP2").contains(version)) {
            throw config.wrong(at + "version", "must be 4.4 or 5.0SP2");
        }
        String dayStart = config.text(at + "day-start", "");
        if (!dayStart.matches("|([01]\\d|2[0-3]):[0-5]\\d")) {
            throw config.wrong(at + "day-start", "must be a UTC time such as \"22:00\"");
        }
        for (String key : List.of("sender", "target", "user", "password", "account")) {
            if (!config.text(at + key, "").matches("[ -~]*")) {
                throw config.wrong(at + key, "must be printable ASCII");
            }
        }
        var address = config.address(at + "address");
        FixEndpoint endpoint = new FixEndpoint(
                section,
                "4.4".equals(version) ? "FIX.4.4" : "FIXT.1.1",
                address.host(),
                address.port(),
                config.yes(at + "tls", config.has(at + "authorities")),
                config.optionalPath(at + "authorities"),
                config.text(at + "sender"),
                config.text(at + "target"),
                config.text(at + "user", ""),
                config.text(at + "password", ""),
                (int) config.duration(
                                at + "heartbeat", Duration.ofSeconds(1), Duration.ofMinutes(5), Duration.ofSeconds(10))
                        .toSeconds(),
                folder,
                config.yes(at + "reset-on-logon", false),
                dayStart.isEmpty() ? Optional.empty() : Optional.of(LocalTime.parse(dayStart)));
        boolean marks = config.yes(at + "marks", !"4.4".equals(version) && "CALX".equals(config.text(at + "target")));
        if (marks && "4.4".equals(version)) {
            throw config.wrong(at + "marks", "needs version 5.0SP2");
        }
        String currency =
                config.yes(at + "positions", true) ? config.text(at + "currency", config.text("currency", "USD")) : "";
        return new FixVenue(
                new FixVenue.Settings(
                        endpoint, config.text(at + "account", ""), currency, features(config, at + "features"), marks),
                OrderNames.read(config, section),
                new Throttle(VenueSettings.rateLimit(config, section, Rates.CALX_DEFAULT)
                        .orElse(Rates.CALX_DEFAULT)));
    }

    private static Set<VenuePort.Feature> features(ConfigFile config, String key) {
        Map<String, VenuePort.Feature> known = new TreeMap<>();
        EnumSet.complementOf(EnumSet.of(VenuePort.Feature.QUOTE_REQUESTS))
                .forEach(feature ->
                        known.put(feature.name().toLowerCase(Locale.ROOT).replace('_', '-'), feature));
        List<String> names = config.has(key) ? config.texts(key) : List.of();
        if (!known.keySet().containsAll(names)) {
            throw config.wrong(key, "may list only " + known.keySet());
        }
        return names.stream().map(known::get).collect(Collectors.toUnmodifiableSet());
    }
}
