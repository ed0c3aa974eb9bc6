package org.calx.core.clearing;

import static org.calx.core.clearing.ClearingRig.USD;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.calx.margin.ScenarioArray;
import org.calx.model.MarginPolicy;
import org.calx.model.PolicyKind;
import org.calx.model.RiskRules;
import org.calx.model.ShortOptionMethod;
import org.calx.model.VolatilityState;

/** Random arrays, rules and policies for the products of {@link ClearingRig}. */
final class RandomTables {
    private static final int GRID = 2;
    private static final int SCENARIOS = 7;

    private final Random random;
    private final boolean withPolicies;

    /** @param withPolicies whether product 2 has a grid and product 3 a percentage */
    RandomTables(Random random, boolean withPolicies) {
        this.random = random;
        this.withPolicies = withPolicies;
    }

    /** The policy of product 2 or 3. */
    MarginPolicy policy(int product) {
        boolean grid = product == GRID;
        return new MarginPolicy(
                product,
                grid ? PolicyKind.GRID : PolicyKind.PERCENT,
                0,
                ShortOptionMethod.SUM,
                grid ? SCENARIOS : MarginPolicy.SPAN_SCENARIOS,
                500 + random.nextInt(2_000),
                random.nextBoolean(),
                15_000,
                grid
                        ? List.of()
                        : List.of(new MarginPolicy.Contract(6, 0, random.nextBoolean(), random.nextBoolean())));
    }

    /** Whether an array is published of the instrument: by a percentage there is none. */
    boolean isScanned(int id) {
        return !withPolicies || id != 6;
    }

    /** An instrument's array. */
    long[] array(int id) {
        boolean power = id == 4 || id == 5;
        if (id == ClearingRig.GRID_CALL) {
            return random.longs(SCENARIOS, -5_000 * USD, 3_700 * USD).toArray();
        }
        if (id == ClearingRig.CALL || id == ClearingRig.PUT) {
            long[] losses = new long[ScenarioArray.SCENARIOS];
            Arrays.setAll(losses, s -> (random.nextInt(450) - 300) * USD);
            return losses;
        }
        if (withPolicies && power) {
            return random.longs(SCENARIOS, -6_000 * USD, 6_000 * USD).toArray();
        }
        return ScenarioArray.ofFuture((200 + random.nextInt(200)) * USD * (power ? 30 : 1));
    }

    /** A product's risk rules. */
    RiskRules rules() {
        return new RiskRules(
                1 + random.nextInt(3),
                VolatilityState.of(random.nextInt(3)),
                12_500,
                15_000,
                10_000 + random.nextInt(1_000),
                11_000,
                12_500,
                random.nextInt(400),
                2_500,
                random.nextInt(1_000) * USD,
                3_000,
                0,
                200,
                200);
    }
}
