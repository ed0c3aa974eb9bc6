package org.calx.acceptance.simulator.venue.run;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.acceptance.simulator.venue.fairness.FairnessArea;
import org.calx.acceptance.simulator.venue.faults.FaultsArea;
import org.calx.acceptance.simulator.venue.machines.MachinesArea;
import org.calx.acceptance.simulator.venue.market.MarketArea;
import org.calx.acceptance.simulator.venue.money.MoneyArea;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.people.PeopleArea;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.KnownFailure;

/** All areas of the simulator. */
public final class Areas {
    private Areas() {}

    /** New instances for one run. The market comes before those that need its prices, and people leave last. */
    static List<Area> create() {
        MachinesArea machines = new MachinesArea();
        return List.of(
                new MarketArea(),
                machines,
                new MoneyArea(),
                new FairnessArea(machines::machines),
                new FaultsArea(),
                new PeopleArea(),
                new TaxArea());
    }

    /** Returns new areas for one run. A small venue knows accounts and keys, but no people. */
    static List<Area> create(boolean isSmall) {
        return create().stream()
                .filter(area -> !(isSmall && area instanceof PeopleArea))
                .toList();
    }

    static List<Action> actions(List<Area> areas) {
        return areas.stream().flatMap(area -> area.actions().stream()).toList();
    }

    static List<KnownFailure> knownFailures() {
        return create().stream().flatMap(area -> area.knownFailures().stream()).toList();
    }

    /** The methods that no actor calls, each with the reason. */
    public static Map<String, String> uncalledMethods() {
        Map<String, String> reasons = new TreeMap<>();
        create().forEach(area -> reasons.putAll(area.uncalledMethods()));
        return reasons;
    }

    /** The methods that some actor calls. */
    public static Set<String> calledMethods() {
        Set<String> methods = new TreeSet<>();
        actions(create()).forEach(action -> methods.addAll(action.methods()));
        create().forEach(area -> methods.addAll(area.otherMethods()));
        return methods;
    }
}
