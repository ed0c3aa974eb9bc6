package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.vm.Hypervisor;

/** Which GPUs each node had when its grade was first registered, and whether in guests. The grade says nothing of any others. */
final class GradedGpus {
    /** An earlier release has not saved whether there were guests. */
    private record Graded(long measuredS, Set<String> uuids, Boolean hasGuests) {}

    private record Saved(Map<String, Graded> nodes) {}

    private final Path file;
    private final boolean hasGuests;

    /** Keeps them in the agent's folder. */
    GradedGpus(Path folder) {
        file = folder.resolve("graded-gpus.json");
        hasGuests = new Hypervisor(Tools.system(), folder).isOn();
    }

    private Map<String, Graded> load() {
        return new TreeMap<>(Disk.load(file, Saved.class).map(Saved::nodes).orElse(Map.of()));
    }

    void remember(List<NodeSpec> registered) {
        Map<String, Graded> nodes = load();
        registered.stream()
                .filter(spec -> !spec.uuids().isEmpty())
                .forEach(spec -> nodes.put(
                        spec.name(), new Graded(spec.grade().measuredS(), Set.copyOf(spec.uuids()), hasGuests)));
        if (!nodes.equals(load())) {
            Disk.save(file, new Saved(nodes));
        }
    }

    /** How many GPUs each node was last registered with. */
    Map<String, Integer> counts() {
        Map<String, Integer> counts = new TreeMap<>();
        load().forEach((name, graded) -> counts.put(name, graded.uuids().size()));
        return counts;
    }

    /** Why each of these nodes must be measured again, if its GPUs are not the ones that were. */
    Map<String, String> changes(List<NodeSpec> specs) {
        Map<String, Graded> nodes = load();
        Map<String, String> reasons = new TreeMap<>();
        for (NodeSpec spec : specs) {
            Graded graded = nodes.get(spec.name());
            if (graded == null || graded.measuredS() != spec.grade().measuredS()) {
                continue;
            }
            boolean hasSameGpus = graded.uuids().equals(Set.copyOf(spec.uuids()));
            if (!hasSameGpus || Boolean.TRUE.equals(graded.hasGuests()) != hasGuests) {
                String why = graded.uuids().stream()
                        .filter(uuid -> !spec.uuids().contains(uuid))
                        .min(String::compareTo)
                        .map(uuid -> uuid + " has gone")
                        .orElse(hasSameGpus ? "--vm has changed" : "a GPU has been added");
                reasons.put(
                        spec.name(), why + " since the node was graded; it is not offered until it is measured again");
            }
        }
        return reasons;
    }
}
