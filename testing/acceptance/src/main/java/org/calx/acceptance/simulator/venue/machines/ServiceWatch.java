package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import tools.jackson.databind.JsonNode;

/** A served model's ready replicas run, and it stays within the highest budget that its owner has set. */
record ServiceWatch(Scene scene) implements Check {
    @Override
    public void daily() {
        scene.history
                .calls("start_service")
                .map(Call::customer)
                .distinct()
                .filter(owner -> !owner.hasLeft())
                .forEach(
                        owner -> owner.api().read(GRID + "get_services", "").forEach(service -> check(owner, service)));
    }

    private void check(Customer owner, JsonNode service) {
        String name = "service " + service.get("name").asString() + " of " + owner;
        BigDecimal budget = scene.history
                .callsOf(owner, "start_service", "set_service_budget")
                .filter(call -> call.params().has("budget"))
                .map(call -> call.params().get("budget").decimalValue())
                .reduce(service.get("budget").decimalValue(), BigDecimal::max);
        BigDecimal lateTax = scene.deals.lateTax(job -> job.accountId == owner.accountId()
                && job.name.equals(service.get("name").asString()));
        if (Money.exceeds(service.get("cost").decimalValue(), budget.add(lateTax))) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "service-above-budget",
                    name,
                    "has cost %s with a budget of %s".formatted(service.get("cost"), budget));
        }
        long sinceS = scene.nowS() - Draws.DAY_S / 2;
        for (JsonNode replica : service.get("replicas")) {
            boolean hasRun = scene.executions()
                    .anyMatch(run -> run.key.jobId() == replica.get("job_id").asLong() && run.endS() > sinceS);
            if ("ready".equals(replica.get("state").asString())
                    && scene.judgesIfCalm("replica-not-replaced", sinceS, scene.nowS())
                    && !hasRun) {
                scene.violate(
                        Promise.WORK_KEEPS_RUNNING,
                        "replica-not-replaced",
                        name,
                        "has a ready replica that does not run");
            }
        }
    }
}
