package org.calx.venue.container;

import java.io.IOException;
import org.calx.api.internal.env.Waits;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/**
 * The preStop hook of three pods. Kubernetes replaces them from the highest number down, and ignores the health of lower ones. A rollback
 * would thus stop a healthy pod before the one that has failed, and take the majority away.
 */
@NullMarked
record Rollout(KubernetesApi api, String statefulSet, int ordinal) {
    static void main(String[] arguments) throws IOException, InterruptedException {
        ContainerVariables variables = new ContainerVariables(System.getenv());
        Rollout rollout = new Rollout(variables.kubernetes(), arguments[0], variables.node());
        for (boolean waits = rollout.mustWait(); waits; waits = rollout.mustStillWait()) {
            Waits.sleep(2_000);
        }
    }

    /** Once a lower pod was seen down, an error of the API server is no sign that it is back. */
    boolean mustStillWait() {
        try {
            return mustWait();
        } catch (IOException _) {
            return true;
        }
    }

    /** Whether this ready pod is replaced while a lower one is down. Deletes that one if outdated, which Kubernetes does only later. */
    boolean mustWait() throws IOException {
        JsonNode set = api.get("statefulsets/" + statefulSet);
        boolean isReplaced =
                isPresent(set) && ordinal < set.at("/spec/replicas").asInt();
        if (!isReplaced || !isReady(api.get("pods/" + statefulSet + "-" + ordinal))) {
            return false;
        }
        for (int lower = 0; lower < ordinal; lower++) {
            String path = "pods/" + statefulSet + "-" + lower;
            JsonNode pod = api.get(path);
            if (!isPresent(pod) || !isReady(pod)) {
                JsonNode revision = pod.at("/metadata/labels/controller-revision-hash");
                if (isPresent(pod) && !revision.equals(set.at("/status/updateRevision"))) {
                    api.call("DELETE", path + "?gracePeriodSeconds=80", "");
                }
                return true;
            }
        }
        return false;
    }

    private static boolean isPresent(JsonNode object) {
        return !object.isMissingNode() && !object.path("metadata").has("deletionTimestamp");
    }

    private static boolean isReady(JsonNode pod) {
        return pod.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asString().equals("Ready")
                        && condition.path("status").asString().equals("True"));
    }
}
