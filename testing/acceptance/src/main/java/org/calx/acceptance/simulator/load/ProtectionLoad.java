package org.calx.acceptance.simulator.load;

import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.OrderSelection;

/** Accounts that cancel orders by what they have in common, or stop themselves. */
final class ProtectionLoad {
    private static final int PULLED_PER_MILLE = 100;
    private static final int SOME_PRODUCT = 4;

    private final Chance chance;

    ProtectionLoad(Chance chance) {
        this.chance = chance;
    }

    /** Cancels some of an account's orders; or pulls its kill switch, or, more often, lifts it. */
    Request next(int accountId, int instrumentId, String label) {
        return chance.perMille(400)
                ? new Request.CancelOrders(accountId, selection(instrumentId, label))
                : new Request.SetKillSwitch(accountId, chance.perMille(PULLED_PER_MILLE));
    }

    private OrderSelection selection(int instrumentId, String label) {
        return new OrderSelection(
                chance.perMille(300) ? instrumentId : 0,
                chance.perMille(300) ? chance.between(1, SOME_PRODUCT) : 0,
                chance.perMille(300) ? chance.between(1, 3) : 0,
                chance.perMille(300) ? chance.between(1, 7) : 0,
                chance.perMille(500) ? chance.between(1, 3) : 0,
                chance.perMille(500) ? chance.between(1, 4) : 0,
                chance.perMille(200) ? chance.between(1, 9) : 0,
                chance.perMille(200) ? label : "");
    }
}
