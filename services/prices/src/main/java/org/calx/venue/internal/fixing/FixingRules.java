package org.calx.venue.internal.fixing;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.index.internal.power.PowerSource;
import org.calx.model.ProductParameters;

/**
 * What a venue requires of its fixings.
 *
 * @param sources by the code of a power zone
 * @param review empty if fixings are published unchecked
 */
public record FixingRules(Map<String, PowerSource> sources, Optional<Review> review) {
    /** The section in the index's configuration. */
    public static final String REVIEW = "review";

    /**
     * When a fixing is held, and how long it can be corrected.
     *
     * @param window the min time from publication until it is final
     * @param computeFactor a GPU fixing is held beyond this multiple or fraction of the previous one
     * @param powerFactor the same for power, compared with recent fixings
     * @param expiryWindow the window of the fixing of a month's last business date, which then need not wait for the next day
     * @param minPositionLots position limits follow the cost of moving a fixing down to this; 0 if they do not follow it
     */
    public record Review(
            Duration window,
            double computeFactor,
            double powerFactor,
            Optional<Duration> expiryWindow,
            int minPositionLots) {
        /** The window is under a day, so that a punctual GPU fixing becomes final together with its print. */
        public static final Review DEFAULT = new Review(Duration.ofHours(20), 3, 4, Optional.empty(), 0);

        private static final Duration MAX_WINDOW = Duration.ofDays(7);
        private static final double MIN_FACTOR = 1.1;
        private static final double MAX_FACTOR = 1_000;

        /**
         * Reads a section; empty if there is none.
         *
         * @throws org.calx.app.UserError naming the key that is wrong
         */
        public static Optional<Review> read(ConfigFile file, String place) {
            if (!file.has(place)) {
                return Optional.empty();
            }
            file.refuseUnknown(
                    place, Set.of("window", "compute-factor", "power-factor", "expiry-window", "min-position-lots"));
            return Optional.of(new Review(
                    file.duration(place + ".window", Duration.ZERO, MAX_WINDOW, DEFAULT.window),
                    file.number(place + ".compute-factor", MIN_FACTOR, MAX_FACTOR, DEFAULT.computeFactor),
                    file.number(place + ".power-factor", MIN_FACTOR, MAX_FACTOR, DEFAULT.powerFactor),
                    Optional.ofNullable(file.duration(place + ".expiry-window", Duration.ZERO, MAX_WINDOW, null)),
                    file.whole(place + ".min-position-lots", 1, (int) ProductParameters.MAX_LOTS, 0)));
        }
    }

    /**
     * Reads the file of {@code index serve --publish}.
     *
     * @throws org.calx.app.UserError naming the key that is wrong
     */
    public static FixingRules read(ConfigFile file) {
        Set<String> zones = file.has("power-zones") ? file.names("power-zones") : Set.of();
        return new FixingRules(
                zones.stream().collect(Collectors.toMap(code -> code, code -> SourceKeys.read(file, code))),
                Review.read(file, REVIEW));
    }
}
