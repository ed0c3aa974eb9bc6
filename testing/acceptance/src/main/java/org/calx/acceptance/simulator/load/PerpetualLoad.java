package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.InstrumentSpec;

/** Perpetuals, listed as soon as the venue knows them, and their funding. */
final class PerpetualLoad {
    private static final int PERPETUALS = 3;

    private final Calendar calendar;
    private final Chance chance;
    private final List<InstrumentSpec> listed = new ArrayList<>();

    PerpetualLoad(Calendar calendar, Chance chance) {
        this.calendar = calendar;
        this.chance = chance;
    }

    /** What is to be listed now. @param isKnown whether the venue's protocol version has perpetuals */
    List<InstrumentSpec> list(boolean isKnown) {
        if (!isKnown || !listed.isEmpty()) {
            return List.of();
        }
        for (int i = 0; i < PERPETUALS; i++) {
            listed.add(calendar.perpetual());
        }
        return listed;
    }

    /** Funding of a date: once for each, or twice; now and then for what has none. */
    List<Request> fund(int today) {
        List<Request> fundings = new ArrayList<>();
        for (InstrumentSpec perpetual : listed) {
            fundings.add(new Request.PayFunding(perpetual.instrumentId(), today));
            if (chance.perMille(200)) {
                fundings.add(new Request.PayFunding(chance.between(1, perpetual.instrumentId()), today));
            }
        }
        return fundings;
    }
}
