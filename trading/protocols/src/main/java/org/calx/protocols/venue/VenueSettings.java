package org.calx.protocols.venue;

import org.calx.app.config.ConfigFile;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.maker.Notices;
import org.calx.maker.port.RateLimit;
import org.calx.maker.port.Throttle;

/** Configuration keys that several types of venue have. */
final class VenueSettings {
    private static final int MAX_RATE = 1_000_000;

    private VenueSettings() {}

    /** Reads {@code rate-limit} in requests a second, and {@code burst}. */
    static Throttle throttle(ConfigFile config, String section, int rate, int burst) {
        return new Throttle(new RateLimit(
                config.whole(section + ".rate-limit", 1, MAX_RATE, rate),
                config.whole(section + ".burst", 1, MAX_RATE, burst)));
    }

    static void log(String venue, Notices notices, long nowNs) {
        notices.setTime(nowNs);
        notices.drain().forEach(line -> System.getLogger(VenueSettings.class.getPackageName())
                .log(System.Logger.Level.WARNING, venue + ": " + line));
    }

    static ChildReport notSent(ChildOrder order, String why) {
        return new ChildReport(order.id(), ChildReport.Status.REJECTED, 0, "not sent: " + why);
    }
}
