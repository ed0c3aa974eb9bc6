package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.rent.StoredBytes;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.client.Archives;
import tools.jackson.databind.JsonNode;

/** A customer who buys storage above its free quota. It does nothing else, since an unpaid charge would rightly stop its jobs' outputs. */
final class Archivists {
    private static final String NAME = "archivist";
    private static final BigDecimal CASH = BigDecimal.valueOf(1_000);
    private static final Duration EMPTY_TIME = Duration.ofHours(30);

    private Archivists() {}

    static void configure(Setup setup) {
        for (String level : List.of("unfunded", "paying", "admitted")) {
            setup.addSetting("limits." + level + ".storage = " + StoredBytes.FREE_BYTES);
        }
    }

    static List<Action> actions(Actions actions) {
        return List.of(actions.of("storage", 0.2, Archivists::act, "set_storage_limit"));
    }

    private static void act(Scene scene, Turn turn) {
        World world = scene.world;
        if (!world.incidents().isHealthy()) {
            return;
        }
        Turn archivist = turn.as(world.customers().stream()
                .filter(each -> each.name().startsWith(NAME))
                .findFirst()
                .orElseGet(() -> open(world)));
        Customer customer = archivist.customer();
        customer.allow("grid", CASH);
        scene.awaitHolds();
        JsonNode storage = archivist.read(GRID + "get_storage", "");
        archivist.call(
                GRID + "set_storage_limit",
                "'max_gb': %s, 'price': %s",
                turn.random().nextInt(2, 6),
                storage.get("price"));
        if (storage.get("volume_bytes").asLong() <= StoredBytes.FREE_BYTES) {
            fill(archivist);
        } else if (turn.chance(0.5)) {
            archivist.call(GRID + "delete_volume", "'name': '%s'", NAME);
        } else {
            customer.allow("grid", BigDecimal.ZERO);
            scene.whenHealthy(EMPTY_TIME, "paying for storage again", () -> customer.allow("grid", CASH));
        }
    }

    private static Customer open(World world) {
        Customer customer = world.openAccount(NAME + world.allCustomers().size(), Set.of());
        customer.standAside();
        world.bank().deposit(customer, CASH);
        return customer;
    }

    private static void fill(Turn turn) {
        JsonNode opened = turn.call(GRID + "open_volume", "'name': '%s', 'use': 'put'", NAME);
        Archives archives = new Archives(
                turn.customer().api().with(() -> opened.get("ticket").asString()), () -> {}, _ -> {}, 1);
        String archive = turn.world().venue().run(() -> {
            try {
                return archives.upload(new ByteArrayInputStream(new byte[StoredBytes.FREE_BYTES + 1]));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        turn.call(
                GRID + "save_volume",
                "'name': '%s', 'base_version': %s, 'archive': '%s'",
                NAME,
                opened.get("version"),
                archive);
    }
}
