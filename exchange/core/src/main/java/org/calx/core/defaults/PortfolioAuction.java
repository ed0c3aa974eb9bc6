package org.calx.core.defaults;

import java.util.Collection;
import java.util.TreeMap;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand.BeginPortfolioAuction;

/** The auction of one account's positions, with its sealed bids: one of each account. */
public final class PortfolioAuction {
    final long auctionId;
    final BeginPortfolioAuction terms;
    long endsNs;
    private final TreeMap<Integer, Bid> bids = new TreeMap<>();

    /**
     * What an account would pay for all positions at their valuation prices, or be paid if below zero.
     *
     * @param place of two equal bids the one with the lower number is better: it came first
     */
    public record Bid(int accountId, long amountMicros, long place) {}

    PortfolioAuction(long auctionId, BeginPortfolioAuction terms, long endsNs) {
        this.auctionId = auctionId;
        this.terms = terms;
        this.endsNs = endsNs;
    }

    /** Whose positions. */
    public int accountId() {
        return terms.accountId();
    }

    /** In which it is bid. */
    public Currency currency() {
        return terms.currency();
    }

    /** Whether accounts without a part in the default fund may bid too. */
    public boolean isOpenToAll() {
        return terms.openToAll();
    }

    /** Takes a bid in place of the account's earlier one; the same amount again keeps its place. */
    void bid(Bid bid) {
        Bid before = bids.get(bid.accountId());
        if (before == null || before.amountMicros() != bid.amountMicros()) {
            bids.put(bid.accountId(), bid);
        }
    }

    void remove(Bid bid) {
        bids.remove(bid.accountId());
    }

    boolean isAcceptable(Bid bid) {
        return bid.amountMicros() >= terms.reserveMicros();
    }

    /** The best acceptable bid, or null. */
    public Bid best() {
        Bid best = null;
        for (Bid bid : bids.values()) {
            boolean isBetter = best == null
                    || bid.amountMicros() > best.amountMicros()
                    || bid.amountMicros() == best.amountMicros() && bid.place() < best.place();
            best = isAcceptable(bid) && isBetter ? bid : best;
        }
        return best;
    }

    /** By account. */
    Collection<Bid> bids() {
        return bids.values();
    }
}
