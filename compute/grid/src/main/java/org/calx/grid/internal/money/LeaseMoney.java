package org.calx.grid.internal.money;

import org.calx.grid.api.Renting.Tier;
import org.calx.grid.internal.leases.LeaseStates;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;

/**
 * The only class that changes what is held, paid and billed for a lease, and the cash of the orders and bonds behind it. Each operation marks what it changes for storing.
 *
 * <p>Callers send the payments. The exchange holds one total for an account, so moving cash between its leases needs none.
 */
public record LeaseMoney(Grid grid) {
    /** Records that the exchange is asked to hold more of the buyer's cash. */
    public void requestHold(Lease lease, long micros) {
        changed(lease).pendingMicros = micros;
    }

    /** Adds the cash of an accepted hold. */
    public void confirmHold(Lease lease, long micros) {
        changed(lease).pendingMicros = 0;
        lease.heldMicros += micros;
    }

    /** Drops a hold that the exchange has rejected. */
    public void dropHold(Lease lease) {
        changed(lease).pendingMicros = 0;
    }

    /** Records what the exchange is asked to hold for a new order: a bid's value, or the loss of an offer of unpaid hours. */
    public void secure(Order draft, long micros) {
        draft.heldMicros = micros;
    }

    /** Records that an order keeps only this much, and returns the micros that are free. */
    public long reduceHold(Order order, long keptMicros) {
        long freedMicros = order.heldMicros - keptMicros;
        order.heldMicros = keptMicros;
        return freedMicros;
    }

    /** Records that the exchange is asked to hold more for a provider's bond. */
    public void requestBond(Account provider, long micros) {
        grid.changed(provider).bondPendingMicros = micros;
    }

    /** Ends that request with the cash that is now held, which is 0 after a rejection. */
    public void finishBond(Account provider, long micros) {
        grid.changed(provider).bondPendingMicros = 0;
        provider.bondMicros += micros;
    }

    /** Records that part of a bond is returned. */
    public void releaseBond(Account provider, long micros) {
        grid.changed(provider).bondMicros -= micros;
    }

    /** Moves the price of a fill from the bid to its lease. */
    public void fundFromBid(Order bid, Lease lease, long micros) {
        grid.changed(bid).heldMicros -= micros;
        changed(lease).heldMicros += micros;
    }

    /** Moves the value of a part that is split off a lease, up to what is held. */
    public void fundPart(Lease whole, Lease part) {
        changed(part).heldMicros += takeHeld(whole, part.valueMicros(part.startS, part.endS));
    }

    /** Moves the loss of a part that is split off an offer, up to what is held. */
    public void fundPart(Order whole, Order part, long micros) {
        part.heldMicros = Math.min(micros, whole.heldMicros);
        grid.changed(whole).heldMicros -= part.heldMicros;
    }

    /** Commits the seller's bond to a guaranteed lease, or frees it if the amount is negative. Other tiers have no bond. */
    public void commitBond(Lease lease, long micros) {
        if (lease.tier == Tier.GUARANTEED) {
            changed(lease).coverMicros += micros;
            seller(lease).bondCommittedMicros += micros;
        }
    }

    /** Covers a reseller's loss from the cash held for the hours that it has sold. */
    public void coverResaleLoss(Lease sold, Lease bought, long paidPriceMicros) {
        changed(bought).coverMicros = takeHeld(sold, lossMicros(bought, paidPriceMicros, bought.priceMicros()));
    }

    /** The same from the cash held for an offer of hours that were not paid yet. */
    public void coverResaleLoss(Order offer, Lease bought, long costMicros) {
        changed(bought).coverMicros = lossMicros(bought, costMicros, bought.priceMicros());
        grid.changed(offer).heldMicros -= bought.coverMicros;
    }

    /** Gives a part that the buyer of a resold lease keeps its share of each reseller's cover. */
    public void splitCovers(Lease whole, Lease part) {
        changed(part).coverMicros = moveCovers(whole, part);
    }

    /** Gives a part that is resold again its share of each cover, and adds the previous seller to its resellers. */
    public void passCoversOn(Lease sold, Lease bought, long paidPriceMicros) {
        long coverMicros = moveCovers(sold, bought);
        addReseller(bought, sold.seller, paidPriceMicros, coverMicros);
    }

    /** Records a payment from the buyer's held cash. A negative one is a refund, which goes to free cash. */
    public void payFromHeld(Lease lease, String flow, long micros) {
        lease.heldMicros -= addToFlow(lease, flow, micros);
    }

    /** Records a payment from the seller's cover, which uses up the bond of a guaranteed lease. Negative for a refund. */
    public void payFromCover(Lease lease, String flow, long micros) {
        long spentMicros = addToFlow(lease, flow, micros);
        lease.coverMicros -= spentMicros;
        if (lease.tier == Tier.GUARANTEED) {
            Account seller = seller(lease);
            seller.bondMicros -= spentMicros;
            seller.bondCommittedMicros -= spentMicros;
        }
    }

    /** Records a payment from an earlier reseller's cover. Negative for a refund. */
    public void payFromReseller(Lease lease, Lease.Reseller reseller, String flow, long micros) {
        reseller.coverMicros -= addToFlow(lease, flow, micros);
    }

    /** Takes the release fee from the buyer's held cash, and starts the time to dispute it. */
    public void payFee(Lease lease, long micros) {
        changed(lease).heldMicros -= micros;
        lease.feeMicros = micros;
        lease.feeS = grid.nowS();
    }

    /** Records that a dispute of the fee is decided, so that there is no second one. */
    public void closeFee(Lease lease) {
        changed(lease).feeMicros = 0;
    }

    /** Adds a line of the bill to the lease's totals. Credits and corrections are negative. */
    public void bill(Lease lease, long unitS, long micros) {
        changed(lease).billedMicros += micros;
        lease.billedUnitS += unitS;
    }

    /** Records that part of the buyer's held cash is returned. */
    public void release(Lease lease, long micros) {
        changed(lease).heldMicros -= micros;
    }

    /** Records that all held cash and covers are returned, and frees the seller's bond. */
    public void releaseAll(Lease lease) {
        commitBond(lease, -lease.coverMicros);
        changed(lease).heldMicros = 0;
        lease.coverMicros = 0;
        lease.resellers.forEach(reseller -> reseller.coverMicros = 0);
    }

    /** Returns how much held cash the payment uses. */
    private long addToFlow(Lease lease, String flow, long micros) {
        changed(lease).paidMicros.merge(flow, micros, Long::sum);
        return Math.max(0, micros);
    }

    /** Moves the earlier resellers' covers to a part, and returns what it takes of the last seller's. */
    private long moveCovers(Lease whole, Lease part) {
        changed(whole);
        long costMicros = part.placements.getFirst().costMicros;
        for (Lease.Reseller earlier : whole.resellers) {
            long micros = Math.min(earlier.coverMicros, lossMicros(part, costMicros, earlier.priceMicros));
            earlier.coverMicros -= micros;
            addReseller(part, earlier.accountId, earlier.priceMicros, micros);
            costMicros = earlier.priceMicros;
        }
        long micros = Math.min(whole.coverMicros, lossMicros(part, costMicros, whole.priceMicros()));
        whole.coverMicros -= micros;
        return micros;
    }

    private void addReseller(Lease lease, int accountId, long priceMicros, long coverMicros) {
        Lease.Reseller reseller = new Lease.Reseller();
        reseller.accountId = accountId;
        reseller.priceMicros = priceMicros;
        reseller.coverMicros = coverMicros;
        changed(lease).resellers.add(reseller);
    }

    private static long lossMicros(Lease part, long boughtMicros, long soldMicros) {
        return Amounts.valueMicros(Math.max(0, boughtMicros - soldMicros), part.units, part.endS - part.startS);
    }

    private long takeHeld(Lease from, long micros) {
        long takenMicros = Math.min(micros, from.heldMicros);
        changed(from).heldMicros -= takenMicros;
        return takenMicros;
    }

    private Account seller(Lease lease) {
        return grid.changed(grid.account(lease.seller));
    }

    private Lease changed(Lease lease) {
        return LeaseStates.changed(grid, lease);
    }
}
