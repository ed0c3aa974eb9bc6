package org.calx.lab.internal.supervision;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.sdk.CalxClient;
import org.calx.sdk.CalxException;
import tools.jackson.databind.JsonNode;

/** The alerts and cases that a compliance officer sees. */
public final class Alerts {
    private final CalxClient officer;

    /** An alert, with the case that it has joined. */
    record Raised(long caseId, JsonNode alert) {}

    /** Creates a reader that uses an officer's key. */
    public Alerts(CalxClient officer) {
        this.officer = officer;
    }

    /** Counts the alerts that the Compliance page shows: the latest 200 of each of the latest 50 cases. */
    public long count() {
        return cases().flatMap(this::alerts).count();
    }

    /** Returns whether supervision answers. It starts after the rest of the demo. */
    boolean isAvailable() {
        try {
            officer.call("private/supervision.get_cases", Map.of());
            return true;
        } catch (CalxException _) {
            return false;
        }
    }

    /** Finds the alert that has an account's order among its evidence. */
    Optional<Raised> about(int accountId, String orderId) {
        return cases(accountId)
                .flatMap(this::alerts)
                .filter(raised -> raised.alert()
                        .path("order_ids")
                        .valueStream()
                        .map(JsonNode::asString)
                        .anyMatch(orderId::equals))
                .findFirst();
    }

    /** Finds the case in which officers have restricted or suspended an account. */
    Optional<Long> sanctioningCase(int accountId) {
        return cases(accountId)
                .filter(summary -> Set.of("restrict", "suspend")
                        .contains(summary.path("action").asString("")))
                .map(summary -> summary.path("case_id").asLong())
                .findFirst();
    }

    private Stream<JsonNode> cases(int accountId) {
        return cases().filter(summary -> summary.path("group_id").asInt() == accountId);
    }

    private Stream<JsonNode> cases() {
        return officer.call("private/supervision.get_cases", Map.of())
                .path("cases")
                .valueStream();
    }

    private Stream<Raised> alerts(JsonNode summary) {
        long caseId = summary.path("case_id").asLong();
        return officer.call("private/supervision.get_case", Map.of("case_id", caseId))
                .path("alerts")
                .valueStream()
                .map(alert -> new Raised(caseId, alert));
    }
}
