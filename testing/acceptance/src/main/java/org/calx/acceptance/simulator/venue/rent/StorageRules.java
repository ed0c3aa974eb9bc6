package org.calx.acceptance.simulator.venue.rent;

import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.Commission;
import org.calx.grid.state.StoragePlan;
import org.calx.service.money.journal.DealId;

/** Stored files are charged once, at the price that their owner has named, and never above its cap. */
record StorageRules(Commit commit, Taxes taxes) {
    private static final long MONTH_S = 730 * 3_600;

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
        if (countedGbS > before.maxGb * (commit.nowS - before.meteredS)) {
            commit.report("storage-above-cap", deal.toString(), "is charged for " + countedGbS + " more GB-seconds");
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
}
