package org.calx.acceptance.simulator.venue.story;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Which faults happened when. */
public final class Incidents {
    private final World world;
    private final Map<Incident, Instant> ends = new LinkedHashMap<>();

    Incidents(World world) {
        this.world = world;
    }

    /** Records that a fault begins now. */
    public Incident begin(Incident.Kind kind, String target) {
        return begin(kind, target, world.now());
    }

    /** Records a fault by which its target forgets everything since a time. */
    public Incident begin(Incident.Kind kind, String target, Instant lostSince) {
        Incident incident = new Incident(kind, target, lostSince, world.now());
        ends.put(incident, Instant.MAX);
        world.note("fault: " + kind + " of " + target
                + (lostSince.isBefore(incident.start()) ? ", back to " + lostSince : ""));
        world.check(check -> check.onIncident(incident));
        return incident;
    }

    /** Records that a fault has been repaired. */
    public void end(Incident incident) {
        ends.put(incident, world.now());
        world.tally().judged("repair-of-" + incident.kind().name().toLowerCase(Locale.ROOT));
        world.note("repaired: " + incident.kind() + " of " + incident.target());
        world.check(check -> check.afterRepair(incident));
    }

    /** When a fault was repaired, or {@link Instant#MAX}. */
    public Instant endOf(Incident incident) {
        return ends.get(incident);
    }

    /** The faults that were open at any moment since a time: those of these kinds, or all if none is given. */
    public List<Incident> since(Instant time, Incident.Kind... kinds) {
        return ends.keySet().stream()
                .filter(each -> !endOf(each).isBefore(time)
                        && (kinds.length == 0 || List.of(kinds).contains(each.kind())))
                .toList();
    }

    /** A word for each loss of data so far: {@code restored}, or one like {@code service-grid-turned-back}. */
    public List<String> losses() {
        return ends.keySet().stream()
                .filter(Incident::losesData)
                .map(each -> each.kind() == Incident.Kind.RESTORE ? "restored" : each.target() + "-turned-back")
                .distinct()
                .toList();
    }

    /** Whether no fault of the venue is open. */
    public boolean isHealthy() {
        return since(Instant.MAX).stream().allMatch(each -> each.kind() == Incident.Kind.PROVIDER);
    }

    /** Whether a part, such as {@code service-grid}, was later turned back to before a time. */
    public boolean erased(String part, Instant time) {
        return ends.keySet().stream().anyMatch(each -> each.erased(part, time));
    }
}
