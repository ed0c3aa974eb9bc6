package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import tools.jackson.databind.JsonNode;

/** An instance runs until a limit that its quote has stated, and its disk stays for as long as it was promised. */
final class InstanceWatch implements Check {
    static final String STOPPED = "instance-stopped";

    /** The circumstance of a node that was sold ahead. */
    static final String SOLD_AHEAD = "sold-ahead";

    /** The circumstance of a lease that ran out during a fault of the venue. */
    static final String VENUE_AWAY = "venue-away";

    /** The reasons for a stop that a quote states, or that its owner has set: money, the provider's offer, idleness. */
    private static final List<String> STATED_LIMITS = List.of(
            "budget",
            "allowance",
            "has not allowed",
            "funds",
            "cash",
            "cannot be held",
            "restricted",
            "frozen",
            "default",
            "debt",
            "kill switch",
            "unlisted",
            "cannot sell",
            "countr",
            "fixed for 30 days",
            "idle",
            "without a connection",
            "preempted");

    /** An instance with the state that its owner wants. */
    private static final class Box {
        private Customer owner;
        private Program program;
        private JsonNode view;
        private long startedS;
        private boolean shouldRun;
        private boolean endsWithOwnHours;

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
            box.view = call.result();
            box.endsWithOwnHours = quotes.containsKey(name)
                    && !quotes.get(name).at("/own_hours/falls_back").asBoolean(true);
            box.startedS = call.time().getEpochSecond();
            box.shouldRun = !call.result().get("files_only").asBoolean();
        } else if (History.mayHaveWorked(call) && boxes.containsKey(name)) {
            if (call.did(GRID + "stop_instance")) {
                boxes.get(name).shouldRun = false;
                boxes.get(name).view = call.result();
            } else if (call.method().matches(".*(start|stop|delete)_instance")) {
                boxes.remove(name);
            }
        }
    }

    @Override
    public void onIncident(Incident incident) {
        if (History.isLoss(incident)) {
            boxes.clear();
        }
    }

    @Override
    public void daily() {
        boxes.values().removeIf(box -> box.owner.hasLeft() || isGone(box));
    }

    private boolean isGone(Box box) {
        long promisedS = box.view.get("kept_until_s").asLong();
        box.view = box.owner.api().read(GRID + "get_instance", "'name': '%s'", box.program.name());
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
        boolean wasInReach = scene.history.wasCalm(disk.createdS, toS)
                && !scene.wasDown(lease.provider(), disk.createdS, toS)
                && disk.exists();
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
                && scene.history.wasCalm(sinceS, scene.nowS())
                && !scene.wasDown(provider, sinceS, scene.nowS())) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING, "instance-not-restarted", box, "is shown as running, and does not run");
        }
        if (!"stopped".equals(state) || last.endS() > sinceS) {
            return;
        }
        box.shouldRun = false;
        Deal deal = scene.deals.of(last.key.leaseId());
        // A later failure of the node takes the place of the instance's own message.
        String message = box.view.path("message").asString("")
                + deal.view.notes().stream()
                        .filter(note -> note.timeS() >= deal.view.endS() - Draws.HOUR_S / 2
                                && !note.text().startsWith("it renews"))
                        .map(note -> "; " + note.text())
                        .collect(Collectors.joining());
        boolean isOwnWish = scene.history
                        .callsOn(deal.id(), "release", "set_renewal", "set_autostop", "transfer_lease")
                        .findAny()
                        .isPresent()
                || scene.history
                        .calls("cancel_job")
                        .anyMatch(call -> call.params().get("job_id").asLong() == last.key.jobId());
        if (isOwnWish) {
            return;
        }
        if (!hasHeardOfDisk(box, box.view.get("disk_lease_id").asLong())) {
            scene.violate(
                    Promise.WORK_KEEPS_RUNNING,
                    "owner-not-notified",
                    box,
                    "stopped without a notification: " + message);
        }
        boolean canPayAnHour = !Money.exceeds(
                Money.value(deal.view.price(), deal.view.usedS() + deal.view.gpus() * Draws.HOUR_S),
                box.view.get("budget").decimalValue());
        boolean isAsQuoted = box.endsWithOwnHours && message.contains("only on your own hours");
        if (canPayAnHour
                && !isAsQuoted
                && deal.view.tier() != Tier.SPOT
                && STATED_LIMITS.stream().noneMatch(message::contains)) {
            cause(deal.view, message)
                    .ifPresent(cause -> scene.violate(
                            Promise.WORK_KEEPS_RUNNING,
                            STOPPED,
                            box,
                            "stopped within its budget, and stays stopped: " + message,
                            cause));
        }
    }

    /** Empty after a short fault at the one moment at which skipped time lets a lease renew. */
    private Optional<String> cause(LeaseView lease, String message) {
        long endS = lease.endS();
        LongStream startsS = LongStream.concat(
                scene.deals
                        .all()
                        .map(other -> other.view)
                        .filter(other ->
                                other.provider().equals(lease.provider()) && other.leaseId() != lease.leaseId())
                        .mapToLong(LeaseView::startS),
                scene.history
                        .calls("sell", "create_auction")
                        .mapToLong(call -> call.params().get("start_s").asLong()));
        if ((message.contains("not free") || message.contains("is sold"))
                && startsS.anyMatch(startS -> endS <= startS && startS <= endS + Draws.HOUR_S)) {
            return Optional.of(SOLD_AHEAD);
        }
        List<Incident> faults = scene.history.faults(endS - Draws.HOUR_S, endS).toList();
        if (!faults.isEmpty() || scene.wasDown(lease.provider(), endS - Draws.HOUR_S, endS)) {
            return Optional.of(VENUE_AWAY)
                    .filter(_ -> faults.stream().anyMatch(fault -> scene.history.lasted(fault, Duration.ofHours(1))));
        }
        return Optional.of("no-cause");
    }

    /** A notice names the lease that the disk had then, and it may have grown since. */
    private boolean hasHeardOfDisk(Box box, long leaseId) {
        return scene.history.hasHeard(box.owner, "rental_ending", leaseId, box.startedS)
                || scene.deals
                        .all()
                        .filter(deal -> deal.view.notes().stream()
                                .anyMatch(note -> note.text().endsWith("has grown, as lease " + leaseId)))
                        .anyMatch(deal -> hasHeardOfDisk(box, deal.id()));
    }
}
