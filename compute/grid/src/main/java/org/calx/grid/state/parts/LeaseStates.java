package org.calx.grid.state.parts;

import static org.calx.grid.api.Renting.LeaseState.ENDED;
import static org.calx.grid.api.Renting.LeaseState.PENDING;
import static org.calx.grid.api.Renting.LeaseState.REJECTED;
import static org.calx.grid.api.Renting.LeaseState.RESERVED;
import static org.calx.grid.api.Renting.LeaseState.RUNNING;
import static org.calx.grid.api.Renting.LeaseState.SETTLED;

import java.util.Map;
import java.util.Set;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Note;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Texts;

/** The only class that changes a lease's state and writes its history. */
public record LeaseStates(GridClock clock) {
    private static final int MAX_NOTES = 20;
    private static final Map<LeaseState, Set<LeaseState>> TRANSITIONS = Map.of(
            PENDING, Set.of(RESERVED, REJECTED),
            // Nodes that were set aside settle without running, and a cancelled job's lease is rejected.
            RESERVED, Set.of(RUNNING, ENDED, SETTLED, REJECTED),
            RUNNING, Set.of(ENDED),
            ENDED, Set.of(SETTLED),
            // A dispute of the release fee reopens a paid lease.
            SETTLED, Set.of(ENDED),
            REJECTED, Set.of());

    /**
     * Moves a lease to a state, which may be its current one.
     *
     * @throws IllegalStateException if the transition is not legal
     */
    public void move(Lease lease, LeaseState next) {
        if (next != lease.state && !TRANSITIONS.get(lease.state).contains(next)) {
            throw new IllegalStateException("lease " + lease.id + " cannot go from " + lease.state + " to " + next);
        }
        lease.state = next;
    }

    /** Adds a line to a lease's history. */
    public void note(Lease lease, String text) {
        lease.notes.add(new Note(clock.nowS(), Texts.line(text)));
        if (lease.notes.size() > MAX_NOTES) {
            lease.notes.removeFirst();
        }
    }
}
