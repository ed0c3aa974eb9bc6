package org.calx.acceptance.simulator.venue.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.acceptance.simulator.venue.Copies;
import org.calx.acceptance.simulator.venue.VenueArchive;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;

/** Takes a copy, and puts it back some hours later. Banks, cards, agents and customers remember those hours. */
final class DataLoss {
    private static final List<String> SERVICES =
            List.of("finance", "finance", "grid", "identity", "records", "supervision", "home", "risk");
    private static final int MAX_LOST_HOURS = 48;

    /** So the restored point is made of a full copy and the changes after it. */
    private static final Duration AFTER_FULL_COPY = Duration.ofMinutes(10);

    private final World world;
    private final Repairs repairs;
    private final ItemOperator operator;
    private final VenueArchive archive;
    private boolean hasCopy;

    DataLoss(World world, Repairs repairs, ItemOperator operator) {
        this.operator = operator;
        this.world = world;
        this.repairs = repairs;
        archive = world.venue().archiveIn(world.setup().scratch());
    }

    void turnStoreBack(Turn turn) {
        String service = turn.pick(world.setup().isSmall() ? JournalFeed.SERVICES : SERVICES);
        lose(turn, Incident.Kind.STORE_TURNED_BACK, "service-" + service, copies -> copies.ofStore(service), _ -> {
            repairs.restart();
            operator.settle(turn);
        });
    }

    void restore(Turn turn) {
        if (!hasCopy) {
            hasCopy = true;
            whenHealthy(Duration.ZERO, () -> {
                archive.writePoint();
                whenHealthy(AFTER_FULL_COPY, () -> {
                    hasCopy = false;
                    loseSinceNextPoint(turn);
                });
            });
        }
    }

    private Copies.Copy writePoint() {
        archive.writePoint();
        Instant time = world.now();
        return () -> archive.restore(time);
    }

    private void loseSinceNextPoint(Turn turn) {
        lose(turn, Incident.Kind.RESTORE, Incident.VENUE, _ -> writePoint(), incident -> {
            repairs.restart();
            world.allCustomers().forEach(customer -> customer.afterRestore(incident));
            operator.settle(turn);
        });
    }

    private void lose(
            Turn turn,
            Incident.Kind kind,
            String target,
            Function<Copies, Copies.Copy> take,
            Consumer<Incident> repair) {
        if (hasCopy) {
            return;
        }
        hasCopy = true;
        whenHealthy(Duration.ZERO, () -> {
            Instant taken = world.now();
            Copies.Copy copy = take.apply(world.venue().copies());
            whenHealthy(Duration.ofHours(turn.random().nextInt(1, MAX_LOST_HOURS)), () -> {
                hasCopy = false;
                Incident incident = world.incidents().begin(kind, target, taken);
                copy.putBack();
                JournalFeed.SERVICES.stream()
                        .filter(service -> incident.erased("service-" + service, taken))
                        .forEach(world.entries()::onStoreBack);
                world.guard("repair", () -> repair.accept(incident));
                world.incidents().end(incident);
                world.bank().book();
            });
        });
    }

    private void whenHealthy(Duration wanted, Runnable body) {
        Duration delay = repairs.withinStory(wanted);
        if (!delay.isNegative()) {
            world.later(delay, "data loss", () -> {
                if (world.incidents().isHealthy()) {
                    // The pause leaves no doubt on which side of a copy a call was.
                    world.venue().runFor(Duration.ofSeconds(1));
                    body.run();
                } else {
                    whenHealthy(Duration.ofHours(1), body);
                }
            });
        }
    }
}
