package org.calx.acceptance.simulator.venue.faults;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.ServiceRuntime;

/** Runs the whole self-audit of each service that has journals. It must find nothing, also after a loss of data. */
record AuditCheck(World world) implements Check {
    @Override
    public void afterRound() {
        JournalFeed.SERVICES.forEach(this::audit);
    }

    @Override
    public void daily() {
        afterRound();
    }

    @Override
    public void atEnd() {
        afterRound();
    }

    private void audit(String service) {
        String check = service + "-audit";
        ServiceRuntime runtime =
                world.venue().parts().auditedRuntime("service-" + service).orElse(null);
        if (runtime == null) {
            world.tally().skipped(check);
            return;
        }
        List<String> differences = world.venue()
                .run(() -> CompletableFuture.supplyAsync(runtime.recovery()::auditAll, runtime)
                        .join());
        world.tally().judged(check);
        differences.forEach(text -> world.violate(Promise.MONEY_IS_EXPLAINED, check, text));
    }
}
