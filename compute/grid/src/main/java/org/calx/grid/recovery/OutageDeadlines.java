package org.calx.grid.recovery;

import java.util.List;
import org.calx.grid.state.Account;
import org.calx.grid.state.Auction;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.Tender;
import org.calx.grid.state.parts.DamagesTest;
import org.calx.grid.state.parts.ForwardDeals;
import org.calx.service.Outage;

/** Postpones the stored deadlines of the compute market by an outage. Periods that run from a fact ask {@code GridClock.outages} instead. */
public record OutageDeadlines(
        Table<Account> accounts,
        Table<Lease> leases,
        ForwardDeals forwardDeals,
        Table<Auction> auctions,
        Table<Instance> instances,
        Outage outage) {
    /** Postpones them in the open transaction. The outage must be in the time of leases. */
    public void postpone() {
        leases.open().forEach(this::ofLease);
        forwardDeals.contracts().open().forEach(this::ofContract);
        ofSales();
        ofStorage();
    }

    private void ofLease(Lease lease) {
        lease.postpone(this::later);
    }

    private void ofContract(FirmContract contract) {
        contract.paymentDueS = outage.postpone(contract.paymentDueS);
        contract.cureDueS = outage.postpone(contract.cureDueS);
        for (FirmContract.Party party : List.of(contract.buyer, contract.provider)) {
            party.callDueS = outage.postpone(party.callDueS);
            // A restricted party would otherwise get the same time twice.
            party.pausedS = outage.postponeStart(party.pausedS);
        }
        DamagesTest test = contract.damagesTest;
        if (test != null) {
            test.terminatedS = outage.postpone(test.terminatedS + DamagesTest.REQUEST_S) - DamagesTest.REQUEST_S;
        }
    }

    /** Bidding must still end before the hours begin. */
    private void ofSales() {
        for (Tender tender : forwardDeals.tenders().open()) {
            tender.expiresS = laterUpTo(tender.expiresS, tender.terms.startS());
        }
        for (Auction auction : auctions.open()) {
            auction.closesS =
                    laterUpTo(auction.closesS, leases.find(auction.leaseId).orElseThrow().startS);
        }
        for (Conversion conversion : forwardDeals.conversions().open()) {
            // Its deposit pays only for the hours up to the old deadline.
            conversion.dueByS = laterUpTo(conversion.dueByS, conversion.startS);
        }
    }

    private void ofStorage() {
        for (Account account : accounts.open()) {
            account.volumesDueS = later(account.volumesDueS);
            account.volumeHistories.values().forEach(volume -> volume.uploadUntilS = later(volume.uploadUntilS));
        }
        for (Instance instance : instances.open()) {
            instance.storage.copyDueS = later(instance.storage.copyDueS);
        }
    }

    private long later(long dueS) {
        return laterUpTo(dueS, Long.MAX_VALUE);
    }

    private long laterUpTo(long dueS, long limitS) {
        return Math.min(outage.postpone(dueS), Math.max(dueS, limitS));
    }
}
