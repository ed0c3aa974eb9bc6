package org.calx.acceptance.simulator.venue.rent;

import java.math.BigDecimal;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.Commission;
import org.calx.grid.state.StoragePlan;
import org.calx.service.money.journal.DealId;

/** Stored files are charged once, at the price that their owner has named, for the bytes on the disk up to its cap. */
record StorageRules(Commit commit, Taxes taxes) {
    private static final long HOUR_S = 3_600;
    private static final long MONTH_S = 730 * HOUR_S;

    void check(Mirror.Change<Account> change) {
        StoragePlan before = change.before() == null ? null : change.before().storagePlan;
        StoragePlan after = change.after().storagePlan;
        if (before == null) {
            return;
        }
        int accountId = change.after().accountId;
        DealId deal = new DealId(GridDeals.ACCOUNT, accountId);
        long chargedGbS = commit.entries.stream()
                .filter(entry -> entry.deal().equals(deal) && Commit.typeOf(entry) == GridEntryType.STORAGE)
                .mapToLong(entry -> entry.period().quantity())
                .sum();
        long countedGbS = chargedGbS + (after == null ? 0 : after.unbilledGbS) - before.unbilledGbS;
        if (countedGbS != 0 || after == null || after.meteredS != before.meteredS) {
            recount(deal, before, countedGbS);
        }
        if (chargedGbS > 0) {
            if (!commit.shown.wasNamed(before.priceMicros, "set_storage_limit")) {
                commit.report("wrong-price", deal.toString(), "stores at a price that nobody named");
            }
            commit.expect(
                    GridEntryType.STORAGE,
                    deal,
                    Commit.OWN,
                    accountId,
                    Commission.PAYEE_ID,
                    taxes.sellOwn(accountId, chargedGbS * before.priceMicros / MONTH_S, before.taxBps));
        }
    }

    /** Each count covers the time since the last, but only an hour of it if the service was away or asleep. */
    private void recount(DealId deal, StoragePlan plan, long countedGbS) {
        if (!commit.shown.wasNamed(ShownTerms.micros(BigDecimal.valueOf(plan.maxGb)), "set_storage_limit")) {
            commit.report("wrong-cap", deal.toString(), "has a cap that nobody named");
        }
        long gb = Math.min(plan.maxGb, StoredBytes.excessGb(commit.world, Math.toIntExact(deal.number())));
        long storedGbS = gb * Math.clamp(commit.nowS - plan.meteredS, 0, HOUR_S);
        // What may have been charged in a lost time is waived, and so is a charge of less than a millionth.
        boolean isWaived = countedGbS == -plan.unbilledGbS
                && (!commit.world.incidents().losses().isEmpty()
                        || (plan.unbilledGbS + storedGbS) * plan.priceMicros < MONTH_S);
        if (countedGbS != storedGbS && !isWaived) {
            commit.report(
                    "storage-miscounted",
                    deal.toString(),
                    "is charged for " + countedGbS + " more GB-seconds instead of " + storedGbS);
        }
    }
}
