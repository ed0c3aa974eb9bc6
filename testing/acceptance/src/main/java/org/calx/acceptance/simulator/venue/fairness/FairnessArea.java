package org.calx.acceptance.simulator.venue.fairness;

import java.util.List;
import java.util.function.Supplier;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.World;

/** Customers who work together, honest customers who deal with them, and the operator's administrative acts. */
public final class FairnessArea implements Area {
    private final Supplier<Machines> machinesOfStory;
    private HonestCustomers honest;
    private Ring ring;
    private AdministrativeActs acts;

    /**
     * Creates the area.
     *
     * @param machinesOfStory returns the machines once their own area is open
     */
    public FairnessArea(Supplier<Machines> machinesOfStory) {
        this.machinesOfStory = machinesOfStory;
    }

    @Override
    public List<Action> actions() {
        return List.of(
                Action.of("ring.try", 0.2, turn -> ring.tryAnything(turn)).by(Trait.RELATED),
                Action.of("ring.borrow", 0.08, turn -> ring.borrow(turn)),
                Action.of("ring.let-by-contract", 0.08, turn -> ring.letByContract(turn)),
                Action.of("ring.let-by-rental", 0.05, turn -> ring.letByRental(turn)),
                Action.of("ring.sign", 0.06, turn -> ring.signWithTenant(turn)),
                Action.of("ring.switch-off", 0.02, turn -> ring.switchOff(turn)),
                Action.of("honest.borrow", 0.05, turn -> honest.borrowAndWithdraw(turn)),
                Action.of("admin.approve", 0.06, turn -> acts.approveRenters(turn)),
                Action.of("admin.list", 0.08, turn -> acts.list(turn)),
                Action.of("admin.vat", 0.1, turn -> acts.changeTaxStatus(turn)));
    }

    @Override
    public List<Check> open(World world) {
        Machines machines = machinesOfStory.get();
        NetValueCheck values = new NetValueCheck(world, machines);
        honest = new HonestCustomers(world, machines);
        ring = new Ring(machines, honest);
        acts = new AdministrativeActs(world, machines, values);
        TaxArea.rateChangeS(world.setup()).ifPresent(acts::awaitNewRate);
        return List.of(
                new GainCheck(world, machines, honest),
                new CollateralCheck(world, machines, honest),
                values,
                new NetPriceCheck(world, machines),
                new RestrictionCheck(world, honest));
    }
}
