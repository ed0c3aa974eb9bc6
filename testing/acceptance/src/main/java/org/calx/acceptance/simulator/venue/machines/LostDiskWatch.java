package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import tools.jackson.databind.JsonNode;

/**
 * After a loss of data, no instance is shown with a disk that neither a provider nor the venue has. It must be an open item by the evening, which the
 * operator books, so that it is gone by the next one.
 */
final class LostDiskWatch implements Check {
    private final Scene scene;
    private Set<String> missedYesterday = Set.of();

    LostDiskWatch(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void daily() {
        if (scene.world.incidents().losses().isEmpty()) {
            return;
        }
        Set<String> missed = new HashSet<>();
        for (Customer owner : scene.world.customers()) {
            for (JsonNode view : owner.api().read(GRID + "get_instances", "")) {
                String name = "instance " + view.get("name").asString() + " of " + owner;
                if (lacksDisk(view) && !isSaved(owner, view) && missed.add(name) && missedYesterday.contains(name)) {
                    scene.violate(
                            Promise.DATA_STAYS, "disk-missing", name, "has no disk, and no item has ended it: " + view);
                }
            }
        }
        missedYesterday = missed;
    }

    private boolean lacksDisk(JsonNode view) {
        long sinceS = scene.nowS() - Draws.HOUR_S;
        List<Truth.KeptDisk> disks = scene.clusters
                .truths()
                .flatMap(truth -> truth.disks.values().stream())
                .filter(disk -> disk.files.stream()
                        .anyMatch(mark -> mark.endsWith(" " + view.get("name").asString())))
                .toList();
        return List.of("running", "stopped").contains(view.get("state").asString())
                && !disks.isEmpty()
                && scene.judgesUnless(
                        "disk-missing", scene.wasDown(view.path("provider").asString(""), sinceS, scene.nowS()))
                && disks.stream().allMatch(disk -> disk.deletedS < sinceS);
    }

    private static boolean isSaved(Customer owner, JsonNode view) {
        return "stopped".equals(view.get("state").asString())
                && owner.api()
                        .read(GRID + "get_disk", "'name': %s", view.get("name"))
                        .hasNonNull("copy");
    }
}
