package org.calx.app.venue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.calx.model.GapKind;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.VenueHealth;
import tools.jackson.databind.JsonNode;

/**
 * A gap in the venue's history, as {@code calx status} shows it.
 *
 * @param sender the service that had it; 0 for the whole venue
 */
record RecentGap(String kind, int sender, Instant from, Instant to) {
    private static final Duration MAX_AGE = Duration.ofDays(7);

    /** Those of the last week, oldest first, from the first service that knows any. */
    static List<RecentGap> of(VenueHealth health, Instant now) {
        List<RecentGap> gaps = health.processes().stream()
                .filter(process ->
                        "ready".equals(process.state()) && process.name().startsWith("service-"))
                .flatMap(process -> AdminClient.status(process.admin()).stream())
                .map(status -> status.path("historyGaps"))
                .filter(JsonNode::isArray)
                .limit(1)
                .flatMap(JsonNode::valueStream)
                .map(gap -> new RecentGap(
                        gap.path("kind").asString(),
                        gap.path("senderId").asInt(),
                        time(gap.path("fromNs")),
                        time(gap.path("toNs"))))
                .filter(gap -> gap.to.isAfter(now.minus(MAX_AGE)))
                .toList();
        return gaps.stream()
                .filter(gap -> gaps.stream().noneMatch(gap::isPartOf))
                .toList();
    }

    /** Each service logs an outage of its own when the whole venue was off. */
    private boolean isPartOf(RecentGap whole) {
        return sender != 0
                && whole.sender == 0
                && GapKind.OUTAGE.name().equals(kind)
                && from.isBefore(whole.to)
                && to.isAfter(whole.from);
    }

    private static Instant time(JsonNode ns) {
        return Instant.EPOCH.plusNanos(ns.asLong()).truncatedTo(ChronoUnit.SECONDS);
    }

    String line() {
        return "gap: " + kind + (sender == 0 ? "" : " of sender " + sender) + " from " + from + " to " + to;
    }
}
