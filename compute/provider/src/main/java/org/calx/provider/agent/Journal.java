package org.calx.provider.agent;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Disk;
import org.calx.provider.engine.JobKey;
import org.calx.provider.internal.network.ServerAddress;

/**
 * What the agent remembers through a crash, beside what its engine does.
 *
 * @param leases as the engine last held them
 * @param attempts by the name of their job key
 * @param units what each node was registered with
 * @param deliveries by lease, also of those that the engine could not hold
 */
record Journal(
        Map<Long, Assignment> leases,
        Map<String, Attempt> attempts,
        Map<String, Units> units,
        Meter meter,
        NodeWatch watch,
        VenueClock clock,
        Map<Long, Delivery> deliveries) {
    /** @param slots where it was submitted, which its lease may have left since @param seenS when the agent learnt of it */
    record Attempt(List<Slot> slots, long seenS, Boolean hasFiles, Boolean hasOutputs) {
        /** The same once its archives are unpacked or packed, and no longer needed in the lease. */
        Attempt cleared() {
            return new Attempt(slots, seenS, false, false);
        }
    }

    record Units(int count, boolean gpus) {}

    Journal {
        // An older agent wrote neither.
        clock = clock == null ? new VenueClock() : clock;
        deliveries = deliveries == null ? new TreeMap<>() : deliveries;
    }

    Journal() {
        this(new TreeMap<>(), new HashMap<>(), new HashMap<>(), new Meter(), new NodeWatch(), null, null);
    }

    static Path file(Path folder) {
        return folder.resolve("journal.json");
    }

    /** Keeps the time in which the agent's own machine has restarted from being billed. Call it before the agent starts. */
    static void noteBoot(Path folder, String bootId) {
        Path last = folder.resolve("boot-id");
        if (!Disk.text(last).orElse(bootId).equals(bootId)) {
            Disk.load(file(folder), Journal.class).ifPresent(journal -> {
                journal.meter.skipGap(new ServerAddress(folder).node());
                Disk.save(file(folder), journal);
            });
        }
        Disk.write(last, bootId);
    }

    /** A slot without units gives access to a disk, which outlasts its node's GPUs. */
    boolean hasFailed(List<Slot> slots) {
        return slots.stream().anyMatch(slot -> slot.units() > 0 && meter.isFailed(slot.node()));
    }

    boolean awaitsPacking(JobKey job) {
        return attempts.get(job.name()) instanceof Attempt attempt && Boolean.TRUE.equals(attempt.hasOutputs);
    }

    /** Sends all that is metered. {@code saving} stores this journal. */
    void reportUsage(Link link, InstantSource time, Runnable saving, Consumer<Usage.Report> onConfirmed) {
        while (true) {
            long sequence = Math.max(clock.sequence + 1, time.millis());
            Optional<Usage.Report> report = meter.next(sequence);
            if (report.isEmpty()) {
                return;
            }
            clock.sequence = sequence;
            // Time that was stated and then forgotten could not be corrected.
            saving.run();
            link.report(report.get());
            onConfirmed.accept(report.get());
            meter.acknowledge(report.get());
        }
    }
}
