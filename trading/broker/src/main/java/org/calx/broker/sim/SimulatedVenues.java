package org.calx.broker.sim;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.calx.app.config.ConfigFile;
import org.calx.broker.setup.SetupReader;
import org.calx.broker.venue.VenueFactory;
import org.calx.broker.venue.VenuePort;

/** The venue type {@code simulated}: a market in the broker's process, which forgets everything when that ends. */
public final class SimulatedVenues implements VenueFactory {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_PRICE_MICROS = 1_000_000_000_000L;

    /** A listing's public. Its fair price swings by two ticks, in step at every simulated venue. */
    private record Listed(String symbol, Crowd crowd, long priceMicros) {
        long fairMicros(long nowNs) {
            return priceMicros + Math.round(2 * crowd.tickMicros() * Math.sin(nowNs / 2e10));
        }
    }

    @Override
    public String type() {
        return "simulated";
    }

    @Override
    public Set<String> configKeys() {
        return Set.of("prices", "level-lots");
    }

    @Override
    public VenuePort create(ConfigFile config, String section, Path folder) {
        Duration latency = config.duration(section + ".latency", Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO);
        SimulatedVenue venue = new SimulatedVenue(
                latency.toNanos(),
                EnumSet.of(
                        VenuePort.Feature.FILL_OR_KILL,
                        VenuePort.Feature.ICEBERG,
                        VenuePort.Feature.MIN_QUANTITY,
                        VenuePort.Feature.SELF_MATCH));
        int levelLots = config.whole(section + ".level-lots", 1, 1_000_000, 50);
        List<Listed> listings = new ArrayList<>();
        for (String instrument : config.names(section + ".listings")) {
            String at = SetupReader.path(section + ".listings", instrument);
            String symbol = config.text(at + ".symbol", instrument);
            long tick = config.decimal(
                    (config.has(at + ".tick") ? at : SetupReader.path("instruments", instrument)) + ".tick",
                    6,
                    1,
                    MAX_PRICE_MICROS);
            long price = config.decimal(SetupReader.path(section + ".prices", instrument), 6, 1, MAX_PRICE_MICROS);
            listings.add(new Listed(
                    symbol,
                    new Crowd(venue.book(symbol), tick, levelLots, new SplittableRandom(at.hashCode())),
                    price));
        }
        long[] nextStepNs = {0};
        venue.populate(nowNs -> {
            for (Listed listed : nowNs >= nextStepNs[0] ? listings : List.<Listed>of()) {
                if (nextStepNs[0] == 0) {
                    listed.crowd().open(listed.fairMicros(nowNs));
                }
                listed.crowd().step(listed.fairMicros(nowNs));
                venue.mark(listed.symbol(), listed.fairMicros(nowNs));
            }
            nextStepNs[0] = nowNs >= nextStepNs[0] ? nowNs + STEP_NS : nextStepNs[0];
        });
        return venue;
    }
}
