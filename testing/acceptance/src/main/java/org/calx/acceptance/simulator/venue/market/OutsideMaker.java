package org.calx.acceptance.simulator.venue.market;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.app.Main;

/** A customer who runs {@code calx maker} on the event stream for some days, in futures or in options. */
final class OutsideMaker {
    private static final String PART = "outside-maker";
    private static final int FIRST_SENDER = 3_000;
    private static final BigDecimal CAPITAL = BigDecimal.valueOf(3_000_000);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Board board;
    private Customer owner;
    private int lives;
    private boolean isRunning;

    OutsideMaker(Board board) {
        this.board = board;
    }

    List<Action> actions() {
        return List.of(Action.of("market.maker", 0.1, this::start));
    }

    private void start(Turn turn) {
        World world = turn.world();
        if (isRunning || !world.incidents().isHealthy()) {
            return;
        }
        int life = ++lives;
        if (owner == null || owner.hasLeft()) {
            owner = world.openAccount("quoter" + life, Set.of());
            owner.standAside();
            world.bank().deposit(owner, CAPITAL);
        }
        int sender = FIRST_SENDER + life;
        world.operate(
                        "submit",
                        "RegisterSender",
                        "{\"senderId\": %s, \"role\": \"PARTICIPANT\", \"accountId\": %s}"
                                .formatted(sender, owner.accountId()))
                .orThrow();
        boolean quotesFutures = turn.chance(0.75);
        Path file = world.setup()
                .write("maker.conf", """
                members = ["127.0.0.1:14000"], host = 127.0.0.1, ops = "127.0.0.1:0"
                sender = %s, account = %s, products = [%s], futures.on = %s
                pace = 1s, recordings = recordings
                # Skipped time looks like a silent venue.
                limits.age { most = 100000000, action = warn }
                """.formatted(sender, owner.accountId(), board.model(), quotesFutures));
        world.venue().parts().add(PART, POLL, () -> Main.execute("maker", "--config", file.toString()));
        world.note(owner + " starts calx maker in " + (quotesFutures ? "futures" : "options"));
        isRunning = true;
        world.later(Duration.ofDays(turn.random().nextInt(3, 10)), "market.maker", () -> {
            if (life == lives) {
                stop(world);
            }
        });
    }

    /** Kills it, and its owner cancels its quotes. */
    void stop(World world) {
        if (isRunning) {
            isRunning = false;
            world.note(owner + " stops calx maker");
            world.venue().parts().remove(PART);
            world.later(Duration.ZERO, "market.maker", () -> owner.api().call("private/cancel_all", ""));
        }
    }

    /** No reader of the log outlives a restore. */
    Check onRestore(World world) {
        return new Check() {
            @Override
            public void onIncident(Incident incident) {
                if (incident.kind() == Incident.Kind.RESTORE) {
                    stop(world);
                }
            }
        };
    }
}
