package org.calx.view;

import java.util.Collection;
import java.util.TreeMap;
import org.calx.api.event.ExchangeEvent;

/** Auctions of defaulters' positions: those that run, and the last ones that are over. */
public final class PortfolioAuctions {
    /** Auctions that are kept; the oldest leaves first. */
    public static final int MAX_AUCTIONS = 100;

    private final TreeMap<Long, PortfolioAuctionView> byId = new TreeMap<>();

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case ExchangeEvent.PortfolioAuctionBegun e -> {
                // An outage moves the end of a running auction.
                byId.merge(
                        e.auctionId(),
                        new PortfolioAuctionView(e, null, new TreeMap<>()),
                        (known, _) -> new PortfolioAuctionView(e, known.ended(), known.bids()));
                if (byId.size() > MAX_AUCTIONS) {
                    byId.pollFirstEntry();
                }
            }
            case ExchangeEvent.PortfolioBidOpened e ->
                byId.computeIfPresent(e.auctionId(), (unused, auction) -> {
                    auction.bids().put(e.accountId(), e);
                    return auction;
                });
            case ExchangeEvent.PortfolioAuctionEnded e ->
                byId.computeIfPresent(
                        e.auctionId(),
                        (unused, auction) -> new PortfolioAuctionView(auction.begun(), e, auction.bids()));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Newest first. */
    public Collection<PortfolioAuctionView> newestFirst() {
        return byId.descendingMap().values();
    }
}
