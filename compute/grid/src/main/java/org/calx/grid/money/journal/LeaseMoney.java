package org.calx.grid.money.journal;

import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Lease;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;

/** Requests the cash of leases, and divides it when hours are split or resold. */
public record LeaseMoney(GridClock clock, Customers customers, GridJournal journal) {
    /** Asks the exchange to hold more of the buyer's cash. */
    public void requestHold(Enum<?> kind, Lease lease, long micros) {
        lease.pendingMicros = micros;
        journal.requestHold(kind, Purpose.RENT, Held.rent(lease), micros);
    }

    /**
     * Ends a request for a lease's rent.
     *
     * @param accountId the buyer, or the venue's card account
     * @param micros what the exchange has held; 0 after a rejection
     */
    public void finishHold(Lease lease, int accountId, long micros) {
        lease.pendingMicros = 0;
        journal.begin(GridEntryType.RENT_HOLD, lease)
                .during(Held.rent(lease).period())
                .hold(Purpose.RENT, accountId, Held.rent(lease), micros)
                .post();
    }

    /** Moves the value of a part that is split off a lease, up to what is held. */
    public void fundPart(Lease whole, Lease part) {
        fund(Purpose.RENT, Held.rent(whole), Held.rent(part), part.valueMicros(part.startS, part.endS));
    }

    /** Commits the seller's bond to a guaranteed lease, or frees it if the amount is negative. Other tiers have no bond. */
    public void commitBond(Lease lease, long micros) {
        if (lease.tier == Tier.GUARANTEED) {
            Held.commitBond(customers.account(lease.seller), lease, micros);
        }
    }

    /** Returns the seller's cash for a lease: a part of its bond, or its loss as a reseller. */
    public Held cover(Lease lease) {
        return lease.tier == Tier.GUARANTEED ? Held.bond(customers.account(lease.seller), lease) : Held.cover(lease);
    }

    /** Covers a reseller's loss from the cash that is held for the sold hours, or for their offer. */
    public void coverResaleLoss(Held source, Lease bought, long paidPriceMicros) {
        fund(Purpose.COVER, source, Held.cover(bought), lossMicros(bought, paidPriceMicros, bought.priceMicros()));
    }

    /** Gives a part that the buyer of a resold lease keeps its share of each reseller's cover. */
    public void splitCovers(Lease whole, Lease part) {
        fund(Purpose.COVER, Held.cover(whole), Held.cover(part), moveEarlierCovers(whole, part));
    }

    /** Gives a part that is resold again its share of each cover, and adds the previous seller to its resellers. */
    public void passCoversOn(Lease sold, Lease bought, long paidPriceMicros) {
        long lossMicros = moveEarlierCovers(sold, bought);
        fund(Purpose.COVER, Held.cover(sold), addReseller(bought, sold.seller, paidPriceMicros), lossMicros);
    }

    /** Adds to the total of one of a lease's flows; a negative amount is a refund. */
    public void countPaid(Lease lease, String flow, long micros) {
        lease.paidMicros.merge(flow, micros, Long::sum);
    }

    /** Starts the time in which a release fee can be disputed. */
    public void openFee(Lease lease, long micros) {
        lease.feeMicros = micros;
        lease.feeS = clock.nowS();
    }

    /** Records that a dispute of the fee is decided, so that there is no second one. */
    public void closeFee(Lease lease) {
        lease.feeMicros = 0;
    }

    /** Returns all held cash and covers, and frees the seller's bond. */
    public void releaseAll(Lease lease) {
        commitBond(lease, -lease.coverMicros);
        Posting posting =
                journal.begin(GridEntryType.RELEASE, lease).release(Purpose.RENT, Held.rent(lease), lease.heldMicros);
        Held.allOf(lease).forEach(cover -> posting.release(Purpose.COVER, cover, cover.micros()));
        posting.post();
    }

    /** Moves the earlier resellers' covers to a part, and returns the last seller's loss on it. */
    private long moveEarlierCovers(Lease whole, Lease part) {
        long costMicros = part.placements.getFirst().costMicros;
        for (int index = 0; index < whole.resellers.size(); index++) {
            Lease.Reseller earlier = whole.resellers.get(index);
            fund(
                    Purpose.COVER,
                    Held.earlierCover(whole, index),
                    addReseller(part, earlier.accountId, earlier.priceMicros),
                    lossMicros(part, costMicros, earlier.priceMicros));
            costMicros = earlier.priceMicros;
        }
        return lossMicros(part, costMicros, whole.priceMicros());
    }

    private Held addReseller(Lease lease, int accountId, long priceMicros) {
        Lease.Reseller reseller = new Lease.Reseller();
        reseller.accountId = accountId;
        reseller.priceMicros = priceMicros;
        lease.resellers.add(reseller);
        return Held.earlierCover(lease, lease.resellers.size() - 1);
    }

    private void fund(Purpose purpose, Held from, Held to, long maxMicros) {
        journal.fund(purpose, from, to, Math.min(maxMicros, from.micros()));
    }

    private static long lossMicros(Lease part, long boughtMicros, long soldMicros) {
        return Amounts.valueMicros(Math.max(0, boughtMicros - soldMicros), part.units, part.endS - part.startS);
    }
}
