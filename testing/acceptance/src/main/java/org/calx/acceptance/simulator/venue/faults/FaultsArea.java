package org.calx.acceptance.simulator.venue.faults;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.World;

/** Breaks the venue and repairs it. */
public final class FaultsArea implements Area {
    private Disruptions disruptions;
    private DataLoss losses;
    private Repairs repairs;
    private FinalAnswers answers;

    @Override
    public List<Action> actions() {
        return List.of(
                Action.of("fault.crash", 0.5, turn -> disruptions.crash(turn)).fault(),
                Action.of("fault.lag", 0.15, turn -> disruptions.lag(turn)).fault(),
                Action.of("fault.network", 0.2, turn -> disruptions.spoilNetwork(turn))
                        .fault(),
                Action.of("fault.reads", 0.1, turn -> disruptions.failReads(turn))
                        .fault(),
                Action.of("fault.disk", 0.05, turn -> disruptions.fillDisk(turn))
                        .fault(),
                Action.of("fault.cut-off", 0.15, turn -> {
                            disruptions.cutOffGateway(turn);
                            answers.callCutOffGateway(turn);
                        })
                        .fault()
                        .whole(),
                Action.of("fault.outage", 0.04, turn -> disruptions.stopVenue(turn))
                        .fault(),
                Action.of("fault.store", 0.06, turn -> losses.turnStoreBack(turn))
                        .fault(),
                Action.of("fault.restore", 0.03, turn -> losses.restore(turn)).fault(),
                Action.of("answers.repeat", 1, turn -> answers.repeat(turn))
                        .basic()
                        .whole());
    }

    @Override
    public List<Check> open(World world) {
        StatusCheck status = new StatusCheck(world);
        repairs = new Repairs(world, status);
        disruptions = new Disruptions(world, repairs);
        ItemOperator operator = new ItemOperator(world);
        losses = new DataLoss(world, repairs, operator);
        answers = new FinalAnswers(world);
        AuditCheck audit = new AuditCheck(world);
        // Only the records show whether an order was executed late.
        return world.setup().isSmall() ? List.of(audit, operator, status) : List.of(answers, audit, operator, status);
    }

    @Override
    public List<String> otherMethods() {
        return Stream.of("finance", "identity", "supervision")
                .map(service -> "private/" + service + ".decide_open_item")
                .toList();
    }

    @Override
    public Map<String, String> uncalledMethods() {
        return Map.of(
                "private/bridge.decide_open_item",
                "the venue has no bridge",
                "private/consortium.decide_open_item",
                "the venue is in no consortium");
    }
}
