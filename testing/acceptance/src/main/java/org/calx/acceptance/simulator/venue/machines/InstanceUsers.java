package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers who work in instances and serve models. Their budgets are small, because time stops for each renewal. */
final class InstanceUsers {
    private static final String NAME = "'name': '%s'";
    private static final Duration MOVE_TIME = Duration.ofMinutes(20);
    private static final String IMAGE = "registry.example/lab:1";

    private InstanceUsers() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of("instance", 0.2, InstanceUsers::create, "start_instance"),
                actions.of("instance-switch", 0.2, InstanceUsers::startOrStop, "start_instance", "stop_instance"),
                actions.of(
                        "instance-manage",
                        0.15,
                        InstanceUsers::manage,
                        "delete_instance",
                        "set_instance_autostop",
                        "open_port",
                        "rotate_endpoint_token"),
                actions.of(
                        "instance-disk",
                        0.2,
                        InstanceUsers::changeDisk,
                        "grow_disk",
                        "save_disk",
                        "revert_disk",
                        "delete_disk_copy"),
                actions.of("instance-access", 0.1, InstanceUsers::grantAccess, "set_endpoint_access"),
                actions.of("instance-needs", 0.1, InstanceUsers::quoteWithNeeds),
                actions.of("instance-move", 0.1, InstanceUsers::move, "save_disk", "revert_disk"),
                actions.of(
                        "saved-folder", 0.1, InstanceUsers::deleteFolder, "request_folder_part", "delete_saved_folder"),
                actions.of("serve", 0.04, InstanceUsers::serve, "start_service"),
                actions.of("serve-manage", 0.08, InstanceUsers::manageService, "set_service_budget", "delete_service"));
    }

    private static BigDecimal budget(Turn turn, int gpus) {
        return Draws.price(turn, 4, 40).multiply(BigDecimal.valueOf(gpus));
    }

    private static void create(Scene scene, Turn turn) {
        start(
                scene,
                turn,
                Program.of(turn, "box", Program.ENDLESS_S, 0),
                "'image': '%s', 'model': '%s', 'tier': '%s', 'disk_gb': %s, 'keep_days': %s, 'ports': [8888]"
                        .formatted(
                                IMAGE,
                                Draws.model(scene.world),
                                turn.chance(0.15) ? "spot" : "standard",
                                turn.random().nextInt(10, 200),
                                turn.random().nextInt(1, 8)));
    }

    private static void start(Scene scene, Turn turn, Program program, String terms) {
        int gpus = Draws.gpus(turn);
        String spec = (NAME + ", 'command': '%s', 'gpus': %s, 'budget': %s, %s")
                .formatted(program.name(), program.command(), gpus, budget(turn, gpus), terms);
        JsonNode quote = turn.call(GRID + "get_instance_quote", spec);
        if (terms.contains(IMAGE)) {
            scene.jobs.onQuoted(turn, program.name(), gpus, 1, quote);
        }
        scene.allow(turn, quote.get("allowance").decimalValue());
        turn.call(
                GRID + "start_instance",
                spec + ", 'request_id': '%s', 'max_price': %s, 'is_waiting': %s",
                Draws.id(turn),
                quote.get("price"),
                turn.chance(0.5));
        scene.awaitHolds();
        JsonNode instance = turn.read(GRID + "get_instance", NAME, program.name());
        // One that moves still has the disk of an earlier quote.
        if (instance.get("provider").equals(quote.get("provider"))
                        && instance.get("disk_per_day").equals(quote.get("disk_per_day"))
                || !"waiting".equals(instance.get("state").asString())) {
            scene.deals
                    .of(instance.get("disk_lease_id").asLong())
                    .quoted(
                            quote.get("disk_per_day")
                                    .decimalValue()
                                    .divide(
                                            BigDecimal.valueOf(
                                                    24 * quote.get("disk_gb").asLong()),
                                            9,
                                            RoundingMode.UP),
                            null);
        }
        if (instance.hasNonNull("lease_id")) {
            Deal deal = scene.deals.of(instance.get("lease_id").asLong());

            deal.quoted(
                    quote.get("price")
                            .decimalValue()
                            .max(quote.get("renewal_price").decimalValue()),
                    quote.get("budget").decimalValue());
            if (turn.chance(0.25)) {
                Renters.extend(
                        scene,
                        turn,
                        scene.deals.read(
                                turn.customer(), instance.get("lease_id").asLong()));
            }
        }
    }

    private static void withInstance(Scene scene, Turn turn, BiConsumer<Turn, JsonNode> action) {
        scene.withFirst(
                turn,
                each -> each.any(
                        each.read(GRID + "get_instances", ""), instance -> List.of("running", "stopped", "waiting")
                                .contains(instance.get("state").asString())),
                action);
    }

    private static void startOrStop(Scene scene, Turn turn) {
        withInstance(scene, turn, (owner, instance) -> {
            if ("stopped".equals(instance.get("state").asString())) {
                start(
                        scene,
                        owner,
                        new Program(
                                owner.customer().name(), instance.get("name").asString(), Program.ENDLESS_S, 0),
                        "'files_only': " + turn.chance(0.1));
            } else {
                end(scene, owner, instance, "stop_instance");
            }
        });
    }

    /** Stops or deletes an instance. */
    static void end(Scene scene, Turn owner, JsonNode instance, String method) {
        Runnable call =
                () -> owner.call(GRID + method, NAME, instance.get("name").asString());
        if (instance.hasNonNull("lease_id")) {
            scene.walkingAway.leave(owner, instance.get("lease_id").asLong(), call);
        } else {
            call.run();
        }
    }

    private static void manage(Scene scene, Turn turn) {
        withInstance(scene, turn, (owner, instance) -> {
            String name = instance.get("name").asString();
            if (instance.hasNonNull("lease_id") && turn.chance(0.6)) {
                owner.call(GRID + "open_port", "'lease_id': %s, 'port': 8888", instance.get("lease_id"));
                owner.call(GRID + "rotate_endpoint_token", NAME, name);
            } else if (turn.chance(0.5)) {
                owner.call(
                        GRID + "set_instance_autostop",
                        NAME + ", 'idle_minutes': %s",
                        name,
                        60 * Draws.hours(turn, 24));
            } else {
                end(scene, owner, instance, "delete_instance");
            }
        });
    }

    private static void quoteWithNeeds(Scene scene, Turn turn) {
        String provider = turn.call(
                        GRID + "get_instance_quote",
                        "'name': 'new', 'image': '%s', 'model': '%s', 'needs': ['cuda>=12.8']",
                        IMAGE,
                        Draws.model(scene.world))
                .get("provider")
                .asString();
        if (!SimulatedGpus.hasNewDriver(provider)) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "needs-unmet",
                    turn.customer(),
                    "is offered the old driver of " + provider);
        }
    }

    private static void grantAccess(Scene scene, Turn turn) {
        withInstance(scene, turn, (owner, instance) -> {
            String name = NAME.formatted(instance.get("name").asString());
            owner.call(
                    GRID + "set_endpoint_access", name + ", 'add_caller': 'shop', 'is_public': %s", turn.chance(0.5));
            if (turn.chance(0.5)) {
                JsonNode left = owner.call(
                        GRID + "set_endpoint_access", name + ", 'revoke_caller': 'shop', 'is_public': false");
                if (!left.get("callers").isEmpty() || !left.get("public_ports").isEmpty()) {
                    scene.violate(
                            Promise.ANSWER_IS_FINAL, "url-still-open", owner.customer(), "has closed a URL: " + left);
                }
            }
        });
    }

    private static void changeDisk(Scene scene, Turn turn) {
        withInstance(scene, turn, (owner, instance) -> {
            String name = NAME.formatted(instance.get("name").asString());
            boolean isStopped = "stopped".equals(instance.get("state").asString());
            if (turn.chance(0.25)) {
                String growth = name + ", 'disk_gb': "
                        + (instance.get("disk_gb").asInt() + turn.random().nextInt(1, 50));
                JsonNode quote = owner.call(GRID + "get_disk_quote", growth);
                scene.allow(owner, quote.get("allowance").decimalValue());
                owner.call(GRID + "grow_disk", growth + ", 'max_disk_per_day': %s", quote.get("disk_per_day"));
            } else if (owner.read(GRID + "get_disk", name).hasNonNull("copy") && turn.chance(0.5)) {
                owner.call(GRID + (isStopped && turn.chance(0.6) ? "revert_disk" : "delete_disk_copy"), name);
            } else {
                owner.call(GRID + "save_disk", name + ", 'release': %s", isStopped && turn.chance(0.6));
            }
        });
    }

    /** Stops and saves an instance, and starts it again while its provider is off the market. Some owners give the old disk up first. */
    private static void move(Scene scene, Turn turn) {
        withInstance(scene, turn, (owner, instance) -> {
            String name = instance.get("name").asString();
            end(scene, owner, instance, "stop_instance");
            owner.call(GRID + "save_disk", NAME, name);
            scene.whenHealthy(MOVE_TIME, "moving an instance", () -> scene.clusters
                    .named(instance.get("provider").asString())
                    .filter(old -> old.owner.isPresent() && owner.customer().isPresent())
                    .ifPresent(old -> {
                        if (turn.chance(0.5)
                                && "stopped"
                                        .equals(owner.read(GRID + "get_instance", NAME, name)
                                                .get("state")
                                                .asString())) {
                            owner.call(GRID + "revert_disk", NAME, name);
                        }
                        unlistBriefly(scene, turn.as(old.owner), old);
                        start(
                                scene,
                                owner,
                                new Program(owner.customer().name(), name, Program.ENDLESS_S, 0),
                                "'files_only': false");
                    }));
        });
    }

    private static void unlistBriefly(Scene scene, Turn provider, Cluster cluster) {
        String offer = "'cluster_id': %s, 'terms': {'listed': %s}";
        scene.pausedProviders.add(provider.customer());
        scene.whenHealthy(MOVE_TIME, "listing again", () -> {
            provider.call(GRID + "set_cluster_offer", offer, cluster.id(), true);
            scene.pausedProviders.remove(provider.customer());
        });
        provider.call(GRID + "set_cluster_offer", offer, cluster.id(), false);
    }

    private static void deleteFolder(Scene scene, Turn turn) {
        scene.withFirst(
                turn, each -> each.any(each.read(GRID + "get_saved_folders", ""), _ -> true), (owner, folder) -> {
                    String lease = "'lease_id': " + folder.get("lease_id");
                    owner.call(
                            GRID + "request_folder_part",
                            lease + ", 'folder_id': %s, 'offset_bytes': 0, 'max_bytes': 1000000",
                            folder.get("folder_id"));
                    if (turn.chance(0.5)) {
                        owner.call(GRID + "delete_saved_folder", lease);
                    }
                });
    }

    /** Starts the customer's one service, or updates it. */
    private static void serve(Scene scene, Turn turn) {
        int replicas = turn.random().nextInt(1, 3);
        BigDecimal spent = Rows.sum(turn.read(GRID + "get_services", "").valueStream(), "cost");
        String service = JobUsers.file(
                        Program.of(turn, "server", Program.ENDLESS_S, 0),
                        "resources: {model: %s, gpus: 1}".formatted(Draws.model(scene.world)),
                        "image: " + IMAGE,
                        "ports: 8000",
                        "service: {readiness_probe: /health, replicas: %s}".formatted(replicas))
                + ", 'name': 'model', 'budget': " + spent.add(budget(turn, replicas));
        scene.allow(
                turn, turn.call(GRID + "plan_service", service).get("allowance").decimalValue());
        turn.call(GRID + "start_service", service + ", 'request_id': '%s'", Draws.id(turn));
    }

    private static void manageService(Scene scene, Turn turn) {
        scene.withFirst(turn, each -> each.any(each.read(GRID + "get_services", ""), _ -> true), (owner, service) -> {
            String name = service.get("name").asString();
            if (turn.chance(0.5)) {
                BigDecimal budget = service.get("cost").decimalValue().add(budget(turn, 1));
                scene.allow(owner, budget);
                owner.call(GRID + "set_service_budget", NAME + ", 'budget': %s", name, budget);
            } else {
                owner.call(GRID + "delete_service", NAME, name);
            }
        });
    }
}
