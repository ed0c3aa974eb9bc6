package org.calx.acceptance.simulator.load;

import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;

/** One product's orders share what comes in, on a venue that has known it from its first day on. */
final class MatchingLoad {
    private static final int PRODUCT = Calendar.WITH_OPTIONS;

    private MatchingLoad() {}

    /** What it begins with. */
    static Request first() {
        return new Request.SetMatching(new MatchingRules(PRODUCT, MatchingAlgorithm.PRO_RATA, 1, 2));
    }

    /** Other rules; now and then price and time, or shares that cannot be. */
    static Request next(Chance chance) {
        return new Request.SetMatching(
                chance.perMille(200)
                        ? MatchingRules.priceTime(PRODUCT)
                        : new MatchingRules(
                                PRODUCT, MatchingAlgorithm.PRO_RATA, chance.between(0, 2), chance.between(0, 4)));
    }
}
