package org.calx.protocols.venue;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenuePort;
import org.calx.connect.internal.vnpy.Sidecar;
import org.calx.maker.port.RateLimit;

/** The venue type {@code vnpy}: any venue that vn.py has a gateway for. */
public final class VnpyVenues implements VenueFactory {
    @Override
    public String type() {
        return "vnpy";
    }

    @Override
    public Set<String> configKeys() {
        Set<String> keys = new HashSet<>(Sidecar.KEYS);
        keys.addAll(Set.of("rate-limit", "burst"));
        return keys;
    }

    @Override
    public VenuePort create(ConfigFile config, String section, Path folder) {
        if (section.endsWith(".spare-feed")) {
            throw config.wrong(
                    section + ".type", "must not be vnpy: a second sidecar would cancel the broker's orders");
        }
        RateLimit rate =
                VenueSettings.rateLimit(config, section, Sidecar.DEFAULT_RATE).orElse(Sidecar.DEFAULT_RATE);
        return new VnpyVenue(section, Sidecar.read(config, name -> section + "." + name, rate), folder);
    }
}
