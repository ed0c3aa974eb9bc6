package org.calx.acceptance.simulator.load;

import java.util.List;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.model.FeeTier;
import org.calx.model.MakerDuty;

/** Operators who give accounts tiers of fees, on a venue that has had them from its first day on. */
final class FeeLoad {
    private static final int TIERS = 3;

    private final Chance chance;
    private boolean hasBegun;

    FeeLoad(Chance chance) {
        this.chance = chance;
    }

    /** What each account begins with, on a venue that knows tiers. */
    List<Request> begin(boolean knowsTiers) {
        hasBegun = knowsTiers;
        return IntStream.rangeClosed(1, knowsTiers ? Calendar.ACCOUNTS : 0)
                .mapToObj(accountId -> account(1, accountId))
                .toList();
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /** Fees of a tier; now and then a rebate that takers would not pay for. */
    Request tier(int productId) {
        return new Request.SetFeeTier(new FeeTier(
                productId,
                chance.between(1, TIERS),
                chance.between(-120, 50) * 1_000L,
                chance.between(chance.perMille(50) ? -10 : 80, 300) * 1_000L));
    }

    /** An account into a tier, or out of all. */
    Request account(int productId, int accountId) {
        return new Request.SetAccountFeeTier(accountId, productId, chance.between(0, TIERS));
    }

    /** What an account owes in futures, or owes no more. */
    private Request duty(int productId, int accountId) {
        boolean isOwed = chance.perMille(800);
        return new Request.SetMakerDuty(new MakerDuty(
                accountId,
                productId,
                false,
                isOwed ? chance.between(1, 3) : 0,
                0,
                0,
                chance.between(0, 5),
                chance.between(1, 9),
                0,
                8_000,
                8_000,
                10_000_000_000L,
                0,
                0,
                0,
                0,
                chance.between(0, TIERS)));
    }

    Request next(int productId, int accountId) {
        if (chance.perMille(300)) {
            return duty(productId, accountId);
        }
        return chance.perMille(300) ? tier(productId) : account(productId, accountId);
    }
}
