package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.rent.ShownTerms;
import org.calx.acceptance.simulator.venue.rent.Vat;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Lease;
import org.calx.service.money.journal.PostedEntry;
import tools.jackson.databind.JsonNode;

/** An instance runs until a limit that its quote has stated, and its disk stays for as long as it was promised. */
final class InstanceWatch implements Check {

    /** An instance with the state that its owner wants. */
    private static final class Box {
        private Customer owner;
        private Program program;
        private JsonNode view;
        private long startedS;
        private long promisedS;
        private boolean shouldRun;
        private boolean endsWithOwnHours;

        private void see(JsonNode latest) {
            view = latest;
            promisedS = latest.get("kept_until_s").asLong();
        }

        @Override
        public String toString() {
            return "instance " + program.name() + " of " + owner;
        }
    }

    private final Scene scene;
    private final Map<String, Box> boxes = new TreeMap<>();

    private final Map<String, JsonNode> quotes = new TreeMap<>();

    InstanceWatch(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void onCall(Call call) {
        String name = call.params().path("name").asString("");
        if (call.did(GRID + "get_instance_quote")) {
            quotes.put(name, call.result());
        } else if (call.did(GRID + "start_instance")
                && Program.parse(call.params().path("command").asString(""))
                        .name()
                        .equals(name)) {
            Box box = boxes.computeIfAbsent(name, _ -> new Box());
            box.owner = call.customer();
            box.program = Program.parse(call.params().get("command").asString());
            box.see(call.result());
            box.endsWithOwnHours = quotes.containsKey(name)
                    && !quotes.get(name).at("/own_hours/falls_back").asBoolean(true);
            box.startedS = call.time().getEpochSecond();
            box.shouldRun = !call.result().get("files_only").asBoolean();
        } else if (History.mayHaveWorked(call) && boxes.containsKey(name)) {
            if (call.did(GRID + "stop_instance")) {
                boxes.get(name).shouldRun = false;
                boxes.get(name).see(call.result());
            } else if (call.method().matches(".*(start|stop|delete)_instance")) {
                boxes.remove(name);
            }
        }
    }

    /** Goes on with the instances that the store still has, without the starts and promises that it has lost. */
    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        if (JournalFeed.GRID.equals(service)) {
            boxes.keySet()
                    .retainAll(scene.store
                            .instances
                            .all()
                            .map(instance -> instance.name)
                            .toList());
            for (Box box : boxes.values()) {
                box.shouldRun &= !scene.history.wasLost(box.startedS);
                box.promisedS = 0;
            }
        }
    }

    @Override
    public void daily() {
        boxes.values().removeIf(box -> box.owner.hasLeft() || isGone(box));
    }

    private boolean isGone(Box box) {
        long promisedS = box.promisedS;
        box.see(box.owner.api().read(GRID + "get_instance", "'name': '%s'", box.program.name()));
        scene.world.tally().judged("instances");
        String state = box.view.get("state").asString();
        List<Execution> runs = scene.runsOf(box.program);
        if (runs.stream().skip(1).anyMatch(run -> !run.foundInFolder.contains(box.program.mark()))) {
            scene.violate(Promise.DATA_STAYS, "disk-emptied", box, "started again without its files");
        }
        scene.clusters
                .truths()
                .flatMap(truth -> truth.disks.values().stream())
                .filter(disk -> disk.files.contains(box.program.mark()))
                .max(Comparator.comparingLong(disk -> disk.createdS))
                // A disk that has come or gone in a lost time is an open item.
                .filter(disk -> scene.judgesUnless(
                        "disks",
                        scene.history.wasLost(disk.createdS) || !disk.exists() && scene.history.wasLost(disk.deletedS)))
                .ifPresent(disk -> checkDisk(
                        box,
                        disk,
                        Math.min(
                                promisedS,
                                runs.getLast().isRunning()
                                        ? promisedS
                                        : runs.getLast().endS()
                                                + box.view.get("keep_days").asLong() * Draws.DAY_S)));
        if (box.shouldRun
                && !runs.isEmpty()
                && runs.getLast().endS() > box.startedS
                && !runs.getLast().isRunning()) {
            checkStop(box, state, runs.getLast());
        }
        return List.of("failed", "expired", "deleted").contains(state);
    }

    private void checkDisk(Box box, Truth.KeptDisk disk, long promisedS) {
        boolean isSaved = box.owner
                .api()
                .read(GRID + "get_disk", "'name': '%s'", box.program.name())
                .hasNonNull("copy");
        // A copy takes the disk's place for weeks, and ends with a notice.
        if (disk.deletedS < promisedS - Draws.HOUR_S
                && !isSaved
                && !scene.history.hasHeard(
                        box.owner,
                        "rental_ending",
                        box.view.get("disk_lease_id").asLong(),
                        disk.deletedS + 20 * Draws.DAY_S)) {
            scene.violate(
                    Promise.DATA_STAYS,
                    "disk-deleted-early",
                    box,
                    "lost its disk, which was to stay until " + Instant.ofEpochSecond(promisedS));
        }
        LeaseView lease = scene.deals.of(box.view.get("disk_lease_id").asLong()).view;
        long toS = Math.min(Math.min(disk.deletedS, lease.endS()), scene.nowS());
        // A disk that grows or moves gets a new lease.
        long keptS = Math.max(0, toS - Math.max(disk.createdS, lease.startS()));
        long excessS = lease.usedS() / lease.gpus() - keptS;
        boolean wasInReach =
                disk.exists() && scene.judgesIfCalm("wrong-disk-time", lease.provider(), disk.createdS, toS);
        if (excessS > Draws.HOUR_S || wasInReach && excessS < -Draws.DAY_S / 2) {
            scene.violate(
                    Promise.HOURS_ARE_PAID_AND_USABLE,
                    "wrong-disk-time",
                    box,
                    "has had its disk for %s s, and the venue counts %s s more".formatted(keptS, excessS));
        }
    }

    private void checkStop(Box box, String state, Execution last) {
        String provider = box.view.get("provider").asString();

        long sinceS = scene.nowS() - Draws.HOUR_S;
        if ("running".equals(state)
                && last.endS() < sinceS
                && scene.judgesIfCalm("instance-not-restarted", provider, sinceS, scene.nowS())) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING, "instance-not-restarted", box, "is shown as running, and does not run");
        }
        if (!"stopped".equals(state) || last.endS() > sinceS) {
            return;
        }
        box.shouldRun = false;
        Lease lease = scene.store.leases.get(last.key.leaseId());
        if (lease == null) {
            scene.world.tally().skipped("instances");
            return;
        }
        String message = box.view.path("message").asString("");
        if (isOwnWish(lease, last)) {
            scene.world.tally().excused("instance-stopped");
            return;
        }
        if (!hasHeardOfDisk(box, lease)) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    "owner-not-notified",
                    box,
                    "stopped without a notification: " + message);
        }
        long hourMicros = lease.units * (lease.renewal == null ? lease.priceMicros() : lease.renewal.priceMicros);
        long spentMicros = scene.store
                .leases
                .all()
                .filter(each -> each.instanceId == lease.instanceId
                        && each.origin == Lease.Origin.JOB
                        && each.endS > box.startedS)
                .mapToLong(each -> Hours.rentMicros(each, each.startS, each.endS) + Vat.addedMicros(each, each.startS))
                .sum();
        boolean isAsQuoted = lease.tier == Tier.SPOT
                || spentMicros + Vat.atLatestRateMicros(lease, hourMicros)
                        > ShownTerms.micros(box.view.get("budget").decimalValue())
                || box.endsWithOwnHours && lease.use.isOwnHoursOnly
                || scene.limits.wereMet(lease);
        if (scene.judgesUnless("instance-stopped", !isAsQuoted && hasMissedRenewal(provider, lease.endS))
                && !isAsQuoted) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    "instance-stopped",
                    box,
                    "stopped within its limits, and stays stopped: " + message);
        }
    }

    private boolean isOwnWish(Lease lease, Execution last) {
        return scene.history
                        .callsOn(lease.id, "release", "set_renewal", "set_autostop", "transfer_lease")
                        .findAny()
                        .isPresent()
                || scene.history
                        .calls("cancel_job")
                        .anyMatch(call -> call.params().get("job_id").asLong() == last.key.jobId());
    }

    /** Whether a short fault has hit the one moment at which skipped time lets a lease renew. */
    private boolean hasMissedRenewal(String provider, long endS) {
        List<Incident> faults = scene.history.faults(endS - Draws.HOUR_S, endS).toList();
        return (!faults.isEmpty() || scene.wasDown(provider, endS - Draws.HOUR_S, endS))
                && faults.stream().noneMatch(fault -> scene.history.lasted(fault, Duration.ofHours(1)));
    }

    /** A notice names the lease that the disk had then, and it may have grown since. */
    private boolean hasHeardOfDisk(Box box, Lease machines) {
        return scene
                .store
                .leases
                .all()
                .filter(disk -> disk.instanceId == machines.instanceId && disk.origin == Lease.Origin.DISK)
                .toList()
                .stream()
                .anyMatch(disk -> scene.history.hasHeard(box.owner, "rental_ending", disk.id, box.startedS));
    }
}
