package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Quiet;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** What customers have asked for and what the venue has suffered, by which checks tell a cause from a broken promise. */
final class History implements Check {
    /** The circumstance of a venue that was away for most of a day or longer. */
    static final String LONG_OUTAGE = "long-outage";

    /** The circumstance of a compute market that was turned back. */
    static final String LOST_HISTORY = "lost-history";

    private static final String GRID_PART = "service-grid";
    private static final String HOME_PART = "service-home";
    private static final String NOTIFICATIONS = "notifications";
    private static final String NEEDED_PARTS = Incident.VENUE + "|" + GRID_PART + "|node.*|gateway.*";
    private static final Duration LONG = Duration.ofHours(18);

    private static final long RECOVERY_S = Quiet.RECOVERY.toSeconds();

    private final World world;
    private final Map<String, List<Call>> calls = new TreeMap<>();

    History(World world) {
        this.world = world;
    }

    /** Whether the compute market forgets something by a fault. */
    static boolean isLoss(Incident incident) {
        return incident.erased(GRID_PART, incident.lostSince());
    }

    /** Whether a call has had its effect, or may have. */
    static boolean mayHaveWorked(Call call) {
        return call.isOk() || call.error().isTransient();
    }

    @Override
    public void onCall(Call call) {
        if (mayHaveWorked(call)) {
            calls.computeIfAbsent(call.method(), _ -> new ArrayList<>()).add(call);
        }
    }

    /** The calls of these methods of the compute market that may have worked. */
    Stream<Call> calls(String... methods) {
        return Stream.of(methods).flatMap(method -> calls.getOrDefault(GRID + method, List.of()).stream());
    }

    /** The same of one customer. */
    Stream<Call> callsOf(Customer customer, String... methods) {
        return calls(methods).filter(call -> call.customer() == customer);
    }

    /** The same about one lease. */
    Stream<Call> callsOn(long leaseId, String... methods) {
        return calls(methods).filter(call -> call.params().path("lease_id").asLong(0) == leaseId);
    }

    /** The faults of the parts that the market needs which touch an interval, or have erased a part of it. */
    Stream<Incident> faults(long fromS, long toS) {
        return world.incidents().since(Instant.ofEpochSecond(fromS - RECOVERY_S)).stream()
                .filter(each ->
                        each.target().matches(NEEDED_PARTS) && each.lostSince().getEpochSecond() <= toS + RECOVERY_S);
    }

    /** Whether the compute market has forgotten what happened at a time. */
    boolean wasLost(long atS) {
        return faults(atS, atS)
                .anyMatch(fault -> isLoss(fault) && fault.lostSince().getEpochSecond() <= atS);
    }

    /** Whether no such fault touches an interval. A check that would judge nothing otherwise counts that in the tally. */
    boolean wasCalm(long fromS, long toS) {
        return faults(fromS, toS).findAny().isEmpty();
    }

    /** When an agent can first have heard of what the venue did at a time, but at most a later time. */
    long heardS(long atS, long maxS) {
        return faults(atS, atS)
                .mapToLong(
                        fault -> Math.min(maxS, world.incidents().endOf(fault).getEpochSecond()))
                .reduce(atS, Math::max);
    }

    boolean lasted(Incident incident, Duration time) {
        return incident.start().plus(time).isBefore(world.incidents().endOf(incident));
    }

    /** {@link #LONG_OUTAGE} and {@link #LOST_HISTORY}, as far as they apply to an interval. */
    String[] circumstances(long fromS, long toS) {
        return faults(fromS, toS)
                .filter(each -> isLoss(each) || lasted(each, LONG))
                .map(each -> isLoss(each) ? LOST_HISTORY : LONG_OUTAGE)
                .distinct()
                .toArray(String[]::new);
    }

    /** Whether a customer has a notification of a kind about a subject, or one may have been lost by a fault. */
    boolean hasHeard(Customer customer, String kind, long subject, long sinceS) {
        return hasHeard(
                customer,
                sinceS,
                notice -> kind.equals(notice.get("kind").asString())
                        && Long.toString(subject).equals(notice.path("subject").asString("")));
    }

    /** The same for a lease's saved working folder. */
    boolean hasHeardOfFolder(Customer customer, long leaseId, long sinceS) {
        return hasHeard(
                customer,
                sinceS,
                notice -> "folder_saved".equals(notice.path("state").asString(""))
                        && Long.toString(leaseId).equals(notice.path("subject").asString("")));
    }

    /** The same for any interruption of a job. */
    boolean hasHeardOfInterruption(Customer customer, long sinceS) {
        return hasHeard(
                customer,
                sinceS,
                notice -> "preemption".equals(notice.get("kind").asString())
                        || "interrupted".equals(notice.path("state").asString("")));
    }

    private boolean hasHeard(Customer customer, long sinceS, Predicate<JsonNode> isWanted) {
        if (world.setup().isSmall()) {
            world.tally().needsWholeVenue(NOTIFICATIONS);
            return true;
        }
        if (world.incidents().since(Instant.ofEpochSecond(sinceS)).stream()
                .anyMatch(each -> isLoss(each) || each.erased(HOME_PART, each.lostSince()))) {
            world.tally().excused(NOTIFICATIONS);
            return true;
        }
        JsonNode page = customer.api().read("private/home.get_notifications", "'count': 200");
        world.tally().judged(NOTIFICATIONS);
        return page.get("notifications")
                .valueStream()
                .anyMatch(notice ->
                        isWanted.test(notice) && notice.get("time_ms").asLong() >= TimeUnit.SECONDS.toMillis(sinceS));
    }
}
