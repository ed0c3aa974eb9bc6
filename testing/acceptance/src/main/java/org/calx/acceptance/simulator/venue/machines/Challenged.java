package org.calx.acceptance.simulator.venue.machines;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.protocol.internal.challenge.Challenging;
import tools.jackson.databind.JsonNode;

/** A provider invents its answer to a challenge, since simulated GPUs compute nothing. That must prove none of them. */
final class Challenged {
    private static final String METHOD = "public/grid.agent_";
    private static final int MAX_WAIT_HOURS = 9;

    private Challenged() {}

    static List<Action> actions(Actions actions) {
        return List.of(actions.of(
                "challenge",
                0.05,
                (scene, turn) ->
                        scene.withCluster(turn, (owner, cluster) -> answer(scene, owner, cluster, MAX_WAIT_HOURS)),
                "agent_poll_challenge",
                "agent_commit_rows",
                "agent_open_rows"));
    }

    private static void answer(Scene scene, Turn owner, Cluster cluster, int hoursLeft) {
        String node = "'secret': '%s', 'node': '%s', ".formatted(cluster.secret, cluster.nodes.getLast());
        JsonNode seed =
                owner.call(METHOD + "poll_challenge", node + "'versions': {}").at("/product/seed");
        if (seed.isNumber()) {
            String rows = String.join(", ", Collections.nCopies(Challenging.OPENED_ROWS, "{'data': 'AAAA'}"));
            owner.call(METHOD + "commit_rows", node + "'seed': %s, 'root': '00'", seed);
            owner.call(METHOD + "open_rows", node + "'seed': %s, 'rows': [" + rows + "]", seed);
            scene.world.later(
                    Duration.ofMinutes(1), "reading a challenge's result", () -> check(scene, owner, cluster));
        } else if (hoursLeft > 0) {
            scene.world.later(
                    Duration.ofHours(1), "awaiting a challenge", () -> answer(scene, owner, cluster, hoursLeft - 1));
        }
    }

    private static void check(Scene scene, Turn owner, Cluster cluster) {
        JsonNode offer = owner.read("private/grid.get_cluster_offer", "'cluster_id': %s", cluster.id());
        scene.world.note(cluster.name + " has the challenges " + offer.findValues("challenge"));
        if (offer.findValues("proved_units").stream().anyMatch(units -> units.asInt() > 0)) {
            scene.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY, "invented-proof", cluster.name, "is proved without any work");
        }
    }
}
