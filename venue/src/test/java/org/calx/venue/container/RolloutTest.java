package org.calx.venue.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ChartScriptTest} runs the same hook under Kubernetes' own controller. */
class RolloutTest {
    private static final String SET = "/apis/apps/v1/namespaces/calx/statefulsets/venue";
    private static final String POD = "/api/v1/namespaces/calx/pods/venue-";

    @AutoClose
    private static SimulatedApiServer server;

    @BeforeAll
    static void startServer(@TempDir Path temp) throws Exception {
        server = new SimulatedApiServer(temp.resolve("account"));
    }

    /** The StatefulSet wants the revision {@code old}. */
    @ParameterizedTest
    @CsvSource({
        "old ready, new down, new ready stopping, 2, true, 1",
        "new down, new ready, new ready stopping, 2, true, 0",
        "old ready, new down stopping, new ready stopping, 2, true, -1",
        "old ready, gone, new ready stopping, 2, true, -1",
        "old ready, old down, new ready stopping, 2, true, -1",
        "old ready, old ready, new ready stopping, 2, false, -1",
        "new down, new down, new down stopping, 2, false, -1",
        "old ready, old ready stopping, old ready stopping, 1, false, -1",
        "old ready, old ready stopping, old ready stopping, 2, true, -1"
    })
    void aReadyPodWaitsForLowerOnesAndDeletesThoseThatAreDownAndOutdated(
            String first, String second, String third, int stopping, boolean waits, int deleted) throws Exception {
        server.objects.clear();
        server.put(SET, statefulSet(3));
        List<String> states = List.of(first, second, third);
        for (int ordinal = 0; ordinal < states.size(); ordinal++) {
            if (!states.get(ordinal).equals("gone")) {
                server.put(POD + ordinal, pod(states.get(ordinal)));
            }
        }
        List<String> kept = new ArrayList<>(server.objects);
        kept.remove(POD + deleted);
        Rollout rollout =
                new Rollout(new ContainerVariables(server.permit("GET", "DELETE")).kubernetes(), "venue", stopping);

        assertThat(rollout.mustWait()).isEqualTo(waits);
        assertThat(server.objects).containsExactlyInAnyOrderElementsOf(kept);

        server.put(SET, statefulSet(0));
        assertThat(rollout.mustWait()).as("after kubectl scale --replicas=0").isFalse();

        server.objects.remove(SET);
        assertThat(rollout.mustWait()).as("after helm uninstall").isFalse();
    }

    @Test
    void anErrorOfTheApiServerEndsNoWait() throws Exception {
        server.objects.clear();
        server.put(SET, statefulSet(3));
        server.put(POD + 1, pod("new ready stopping"));
        Rollout rollout = new Rollout(new ContainerVariables(server.permit("GET")).kubernetes(), "venue", 1);
        assertThat(rollout.mustWait()).isTrue();

        server.put(POD + 0, pod("old ready"));
        server.permit();
        assertThat(rollout.mustStillWait()).isTrue();

        server.permit("GET");
        assertThat(rollout.mustStillWait()).isFalse();
    }

    private static String statefulSet(int replicas) {
        return "{\"spec\": {\"replicas\": %d}, \"status\": {\"updateRevision\": \"old\"}}".formatted(replicas);
    }

    private static String pod(String state) {
        return """
                {"metadata": {%s "labels": {"controller-revision-hash": "%s"}},
                 "status": {"conditions": [{"type": "Initialized", "status": "True"}, {"type": "Ready", "status": "%s"}]}}
                """.formatted(
                        state.contains("stopping") ? "\"deletionTimestamp\": \"2027-01-15T09:30:00Z\"," : "",
                        state.split(" ")[0],
                        state.contains("ready") ? "True" : "False");
    }
}
