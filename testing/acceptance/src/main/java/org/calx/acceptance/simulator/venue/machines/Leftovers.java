package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Work that has lost its maker by an ended key, or its owner by the venue's loss of data. */
final class Leftovers {

    private Leftovers() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of(
                        "orphan",
                        0.06,
                        Leftovers::orphan,
                        "private/create_api_key",
                        "submit_job",
                        "private/remove_api_key",
                        "decide_orphans"),
                actions.of("unclaimed", 0.3, (scene, _) -> clearUnclaimed(scene), "decide_open_item")
                        .basic());
    }

    /** Starts a job with a key that is then removed, and decides on the job a day later. */
    private static void orphan(Scene scene, Turn turn) {
        Program program = Program.of(turn, "job", Program.ENDLESS_S, 0);
        scene.allow(turn, Draws.price(turn, 60, 80));
        JsonNode key = turn.call("private/create_api_key", "'max_scope': 'trade:read_write'");
        scene.world
                .caller(turn.customer(), key)
                .attempt(
                        GRID + "submit_job",
                        "'request_id': '%s', 'command': '%s', 'resources': {'model': '%s', 'gpus': 1, 'hours': 36}",
                        program.name(),
                        program.command(),
                        Draws.model(scene.world));
        turn.call("private/remove_api_key", "'id': %s", key.get("client_id"));
        scene.whenHealthy(
                Duration.ofDays(1),
                "deciding on a job",
                () -> turn.call(GRID + "decide_orphans", "'kind': 'job', 'keep': %s", turn.chance(0.5)));
    }

    /** The operator returns the results whose owner the provider can name, and deletes the other files. */
    static void clearUnclaimed(Scene scene) {
        Caller staff = scene.world.staff();
        if (scene.history.faults(0, scene.nowS()).anyMatch(History::isLoss)) {
            staff.read(GRID + "get_open_items", "")
                    .valueStream()
                    .filter(Rows.where("kind", "job", "files", "disk"))
                    .forEach(item -> owner(scene, item.get("deal").asString())
                            .ifPresentOrElse(
                                    owner -> staff.attempt(
                                            GRID + "decide_open_item",
                                            "'item_id': %s, 'decision': 'book', 'account_id': %s",
                                            item.get("item_id"),
                                            owner.accountId()),
                                    () -> staff.attempt(
                                            GRID + "decide_open_item",
                                            "'item_id': %s, 'decision': 'reverse'",
                                            item.get("item_id"))));
        }
    }

    private static Optional<Customer> owner(Scene scene, String deal) {
        Set<String> names = scene.executions()
                .filter(run -> ("job " + run.key.jobId()).equals(deal))
                .map(run -> run.program.owner())
                .collect(Collectors.toSet());
        return scene.world.customers().stream()
                .filter(customer -> names.equals(Set.of(customer.name())))
                .findFirst();
    }
}
