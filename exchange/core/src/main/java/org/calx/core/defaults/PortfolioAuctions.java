package org.calx.core.defaults;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.core.defaults.PortfolioAuction.Bid;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AuctionEnd;
import org.calx.model.BidOutcome;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand.BeginPortfolioAuction;

/** The auctions of portfolios that run, at most one of each account, and who has bid in those that ended with a sale. */
public final class PortfolioAuctions {
    private final ExchangeEvents events;
    private final TreeMap<Integer, PortfolioAuction> running = new TreeMap<>();
    private final TreeMap<Integer, List<Integer>> bidders = new TreeMap<>();
    private long lastAuctionId;
    private long lastPlace;
    private long nextNs = Long.MAX_VALUE;

    /** None yet. */
    public PortfolioAuctions(ExchangeEvents events) {
        this.events = events;
    }

    /** The auction of the account's positions, or null. */
    public PortfolioAuction of(int accountId) {
        return running.get(accountId);
    }

    /** The one with this number that still takes bids, or null. */
    public PortfolioAuction find(long auctionId, long nowNs) {
        for (PortfolioAuction auction : running.values()) {
            if (auction.auctionId == auctionId && nowNs < auction.endsNs) {
                return auction;
            }
        }
        return null;
    }

    /** Log time at which the next one is over, {@link Long#MAX_VALUE} if none runs. */
    public long nextNs() {
        return nextNs;
    }

    /** The first account's auction whose time is over, or null. */
    public PortfolioAuction due(long nowNs) {
        if (nowNs < nextNs) {
            return null;
        }
        return running.values().stream()
                .filter(auction -> auction.endsNs <= nowNs)
                .findFirst()
                .orElseThrow();
    }

    /** Gives bidders back the time that they have lost to an outage between two log times. */
    public void postpone(long fromNs, long toNs) {
        for (PortfolioAuction auction : running.values()) {
            auction.endsNs = toNs + Math.clamp(auction.endsNs - fromNs, 0, auction.terms.durationNs());
            tell(auction);
        }
        updateNext();
    }

    private void updateNext() {
        nextNs = Long.MAX_VALUE;
        for (PortfolioAuction auction : running.values()) {
            nextNs = Math.min(nextNs, auction.endsNs);
        }
    }

    /** Begins an auction, and tells it. */
    public void begin(BeginPortfolioAuction terms, long nowNs) {
        forgetBidders(terms.accountId());
        PortfolioAuction auction = new PortfolioAuction(++lastAuctionId, terms, nowNs + terms.durationNs());
        running.put(terms.accountId(), auction);
        updateNext();
        tell(auction);
    }

    private void tell(PortfolioAuction auction) {
        events.portfolioAuctionBegun(
                auction.auctionId, auction.accountId(), auction.currency(), auction.endsNs, auction.isOpenToAll());
    }

    /** Tells the auction of the account's positions again. @return how many rows */
    public int tellOf(int accountId) {
        // Images are told among orders: no object for nothing.
        PortfolioAuction auction = running.isEmpty() ? null : running.get(accountId);
        if (auction == null) {
            return 0;
        }
        tell(auction);
        return 1;
    }

    /** Takes a bid, and tells nobody. */
    public void bid(PortfolioAuction auction, int accountId, long amountMicros) {
        auction.bid(new Bid(accountId, amountMicros, ++lastPlace));
    }

    /** Passes over a bid of an auction that is over: its bidder could not hold the portfolio. */
    public void passOver(PortfolioAuction auction, Bid bid) {
        auction.remove(bid);
        tell(auction, bid, BidOutcome.NOT_COVERED);
    }

    private void tell(PortfolioAuction auction, Bid bid, BidOutcome outcome) {
        events.portfolioBidOpened(auction.auctionId, bid.accountId(), bid.amountMicros(), outcome);
    }

    /** Opens all bids that are left, and ends the auction. @param winner null if there is no acceptable bid */
    public void end(PortfolioAuction auction, Bid winner) {
        for (Bid bid : auction.bids()) {
            BidOutcome lost = auction.isAcceptable(bid) ? BidOutcome.OUTBID : BidOutcome.BELOW_RESERVE;
            tell(auction, bid, bid.equals(winner) ? BidOutcome.WON : lost);
        }
        if (winner != null) {
            List<Integer> acceptable = auction.bids().stream()
                    .filter(auction::isAcceptable)
                    .map(Bid::accountId)
                    .toList();
            bidders.put(auction.accountId(), acceptable);
        }
        remove(auction, winner == null ? AuctionEnd.UNSOLD : AuctionEnd.SOLD, winner);
    }

    /** Ends the auction without opening any bid. */
    public void cancel(PortfolioAuction auction) {
        remove(auction, AuctionEnd.CANCELLED, null);
    }

    private void remove(PortfolioAuction auction, AuctionEnd end, Bid winner) {
        running.remove(auction.accountId());
        updateNext();
        events.portfolioAuctionEnded(
                auction.auctionId,
                auction.accountId(),
                auction.currency(),
                end,
                auction.terms.reserveMicros(),
                winner == null ? 0 : winner.accountId(),
                winner == null ? 0 : winner.amountMicros());
    }

    /** Whether an account has made an acceptable bid in the auction by which the defaulter's positions were sold. */
    boolean hasBid(int defaulterId, int accountId) {
        return bidders.getOrDefault(defaulterId, List.of()).contains(accountId);
    }

    /** Another default of the account begins. */
    public void forgetBidders(int accountId) {
        bidders.remove(accountId);
    }

    /** Writes the auctions with their bids, and who has bid in those before. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("portfolioAuctions");
        writer.writeLong(lastAuctionId);
        writer.writeLong(lastPlace);
        writer.writeInt(running.size());
        for (PortfolioAuction auction : running.values()) {
            writer.writeLong(auction.auctionId);
            writer.writeInt(auction.accountId());
            writer.writeInt(auction.currency().ordinal());
            writer.writeLong(auction.terms.reserveMicros());
            writer.writeLong(auction.terms.durationNs());
            writer.writeInt(auction.terms.openToAll() ? 1 : 0);
            writer.writeLong(auction.endsNs);
            writeBids(writer, auction.bids());
        }
        writer.writeInt(bidders.size());
        for (Map.Entry<Integer, List<Integer>> entry : bidders.entrySet()) {
            writer.writeInt(entry.getKey());
            writer.writeInt(entry.getValue().size());
            entry.getValue().forEach(writer::writeInt);
        }
    }

    private static void writeBids(SnapshotWriter writer, Collection<Bid> bids) {
        writer.writeInt(bids.size());
        for (Bid bid : bids) {
            writer.writeInt(bid.accountId());
            writer.writeLong(bid.amountMicros());
            writer.writeLong(bid.place());
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("portfolioAuctions");
        lastAuctionId = reader.readLong();
        lastPlace = reader.readLong();
        for (int left = reader.readInt(); left > 0; left--) {
            long auctionId = reader.readLong();
            BeginPortfolioAuction terms = new BeginPortfolioAuction(
                    reader.readInt(),
                    Currency.of(reader.readInt()),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readInt() != 0);
            PortfolioAuction auction = new PortfolioAuction(auctionId, terms, reader.readLong());
            for (int bids = reader.readInt(); bids > 0; bids--) {
                auction.bid(new Bid(reader.readInt(), reader.readLong(), reader.readLong()));
            }
            running.put(terms.accountId(), auction);
        }
        for (int left = reader.readInt(); left > 0; left--) {
            int accountId = reader.readInt();
            Integer[] own = new Integer[reader.readInt()];
            for (int i = 0; i < own.length; i++) {
                own[i] = reader.readInt();
            }
            bidders.put(accountId, List.of(own));
        }
        updateNext();
    }

    /** Gives later auctions higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        lastAuctionId = Math.max(lastAuctionId, id);
    }
}
