package org.calx.acceptance.simulator.venue.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.Parts;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;

/** The operator, who ends each fault and starts what is down. Faults of different kinds can overlap. */
final class Repairs {
    private static final Duration MIN_FAULT = Duration.ofMinutes(2);
    private static final int RETRY_MINUTES = 3;

    private final World world;
    private final StatusCheck status;
    private final Set<Incident.Kind> active = EnumSet.noneOf(Incident.Kind.class);
    private final List<Incident> open = new ArrayList<>();

    Repairs(World world, StatusCheck status) {
        this.world = world;
        this.status = status;
    }

    /** Lets the services repeat their timed and their rejected payments. */
    static void awaitRetries(World world) {
        for (int minute = 0; minute < RETRY_MINUTES; minute++) {
            world.venue().advanceTo(world.now().plus(Duration.ofMinutes(1)));
        }
    }

    /** A duration, cut so that it ends before the story's last evening does. */
    Duration withinStory(Duration wanted) {
        return Collections.min(List.of(
                wanted,
                Duration.between(
                                world.now(),
                                world.setup().endOfDay(world.setup().days() - 1))
                        .minus(MIN_FAULT)));
    }

    /** Causes a fault for a time, unless one of its kind is active. */
    void suffer(Incident.Kind kind, String target, Duration time, Runnable cause, Runnable cure) {
        if (active.add(kind)) {
            open.add(world.incidents().begin(kind, target));
            cause.run();
            world.later(withinStory(time.plus(MIN_FAULT)), "repair", () -> {
                cure.run();
                active.remove(kind);
                if (active.isEmpty()) {
                    restart();
                    open.forEach(world.incidents()::end);
                    open.clear();
                    world.bank().book();
                }
            });
        }
    }

    /** Starts every part of the venue that is down, as its supervisor would, and waits until all due work is done. */
    void restart() {
        status.checkStoppedParts();
        Parts parts = world.venue().parts();
        // A part may still exit because of the fault, so there is a second attempt.
        String failure = null;
        for (int attempt = 0; attempt < 2; attempt++) {
            parts.ofVenue().forEach(parts::start);
            try {
                world.venue().settle();
                return;
            } catch (IllegalStateException e) {
                failure = e.getMessage();
            }
        }
        world.violate(Promise.WAY_OUT, "no-recovery", "the venue does not catch up after its repair: " + failure);
    }
}
