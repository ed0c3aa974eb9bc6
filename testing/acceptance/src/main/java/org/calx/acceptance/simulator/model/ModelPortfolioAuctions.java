package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AuctionEnd;
import org.calx.model.BidOutcome;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/** Defaulters' positions that are sold to the best bidder, as {@code docs/reference/clearing.md} says it. All is settled in dollars. */
final class ModelPortfolioAuctions {
    private static final Currency USD = Currency.USD;

    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMatching matching;
    private final Map<Integer, Auction> running = new TreeMap<>();
    private final Map<Integer, Set<Integer>> bidders = new HashMap<>();
    private long auctions;

    /** Bids by account, those first that came first. */
    private record Auction(ExchangeEvent.PortfolioAuctionBegun begun, long reserveMicros, Map<Integer, Long> bids) {}

    ModelPortfolioAuctions(ModelState state, ModelMargin margin, ModelMatching matching) {
        this.state = state;
        this.margin = margin;
        this.matching = matching;
    }

    boolean isAuctioned(int accountId) {
        return running.containsKey(accountId);
    }

    Collection<Integer> bidders(int accountId) {
        return bidders.getOrDefault(accountId, Set.of());
    }

    void noteLiquidation(int accountId, RejectReason reason) {
        if (reason == RejectReason.NONE) {
            bidders.remove(accountId);
        }
    }

    RejectReason begin(Request.BeginPortfolioAuction request) {
        int accountId = request.accountId();
        if (margin.missingMicros(accountId) <= 0 && !margin.standing().isInDefault(accountId)) {
            return RejectReason.MARGIN_COVERED;
        }
        if (isAuctioned(accountId)) {
            return RejectReason.AUCTION_RUNNING;
        }
        if (held(accountId).isEmpty()) {
            return RejectReason.NOTHING_TO_REDUCE;
        }
        bidders.remove(accountId);
        var begun = new ExchangeEvent.PortfolioAuctionBegun(
                ++auctions, accountId, USD, state.nowNs + request.durationNs(), request.openToAll());
        running.put(accountId, new Auction(begun, request.reserveMicros(), new LinkedHashMap<>()));
        state.say(begun);
        ModelAccount account = state.accounts.get(accountId);
        if (!account.isStoppedByVenue) {
            account.isStoppedByVenue = true;
            state.say(new ExchangeEvent.KillSwitchSet(accountId, account.isStoppedByItself, true));
        }
        cancelOrders(accountId);
        return RejectReason.NONE;
    }

    private List<ModelInstrument> held(int accountId) {
        return state.instruments.values().stream()
                .filter(instrument -> instrument.positionLots(accountId) != 0)
                .toList();
    }

    private void cancelOrders(int accountId) {
        new ArrayList<>(state.accounts.get(accountId).orders)
                .forEach(order -> matching.end(order, CancelReason.LIQUIDATED));
    }

    RejectReason cancel(int accountId) {
        if (!isAuctioned(accountId)) {
            return RejectReason.UNKNOWN_AUCTION;
        }
        end(running.get(accountId), AuctionEnd.CANCELLED, 0, 0);
        return RejectReason.NONE;
    }

    RejectReason bid(Request.BidForPortfolio request) {
        int accountId = request.accountId();
        if (isStopped(accountId)) {
            return margin.standing().check(accountId);
        }
        Auction auction = running.values().stream()
                .filter(each -> each.begun.auctionId() == request.auctionId() && each.begun.endsNs() > state.nowNs)
                .findAny()
                .orElse(null);
        if (auction == null) {
            return RejectReason.UNKNOWN_AUCTION;
        }
        boolean isMember = state.money.balanceMicros(FundPart.ledgerAccountId(accountId), USD) > 0;
        if (accountId == auction.begun.accountId() || !auction.begun.openToAll() && !isMember) {
            return RejectReason.NOT_INVITED;
        }
        Long before = auction.bids.get(accountId);
        if (before == null || before != request.amountMicros()) {
            auction.bids.remove(accountId);
            auction.bids.put(accountId, request.amountMicros());
        }
        return RejectReason.NONE;
    }

    private boolean isStopped(int accountId) {
        return margin.standing().check(accountId) != RejectReason.NONE;
    }

    long nextNs() {
        return running.values().stream()
                .mapToLong(auction -> auction.begun.endsNs())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Looks at the best bid of the first auction that is over. */
    int step() {
        Auction auction = running.values().stream()
                .filter(each -> each.begun.endsNs() <= state.nowNs)
                .findFirst()
                .orElse(null);
        if (auction == null) {
            return 0;
        }
        int accountId = auction.begun.accountId();
        Map.Entry<Integer, Long> best = null;
        for (Map.Entry<Integer, Long> bid : auction.bids.entrySet()) {
            boolean isBetter = best == null || bid.getValue() > best.getValue();
            best = bid.getValue() >= auction.reserveMicros && isBetter ? bid : best;
        }
        if (held(accountId).isEmpty()) {
            end(auction, AuctionEnd.CANCELLED, 0, 0);
        } else if (best == null) {
            open(auction, 0);
            end(auction, AuctionEnd.UNSOLD, 0, 0);
        } else {
            sell(auction, best.getKey(), best.getValue());
        }
        return 1;
    }

    private void sell(Auction auction, int bidderId, long amountMicros) {
        int accountId = auction.begun.accountId();
        if (isStopped(bidderId) || !isCovered(accountId, bidderId, amountMicros)) {
            auction.bids.remove(bidderId);
            say(auction, bidderId, amountMicros, BidOutcome.NOT_COVERED);
            return;
        }
        open(auction, bidderId);
        Set<Integer> acceptable = auction.bids.keySet().stream()
                .filter(id -> auction.bids.get(id) >= auction.reserveMicros)
                .collect(Collectors.toSet());
        bidders.put(accountId, acceptable);
        end(auction, AuctionEnd.SOLD, bidderId, amountMicros);
        cancelOrders(accountId);
        List<ModelInstrument> held = held(accountId);
        for (ModelInstrument instrument : held) {
            long lots = instrument.positionLots(accountId);
            move(instrument, accountId, -lots);
            move(instrument, bidderId, lots);
        }
        pay(JournalKind.AUCTION_PAYMENT, bidderId, accountId, amountMicros);
        held.forEach(instrument -> matching.cutAll(bidderId, instrument));
    }

    /** Whether the bidder would have enough, counted on a state that has it all, which is then put back. */
    private boolean isCovered(int accountId, int bidderId, long amountMicros) {
        List<ModelInstrument> held = held(accountId);
        long paid = amountMicros;
        Map<ModelInstrument, ModelPosition> before = new HashMap<>();
        for (ModelInstrument instrument : held) {
            long lots = instrument.positionLots(accountId);
            long worth = instrument.valueMicros(lots, instrument.valuationMicros);
            ModelPosition own = instrument.positions.get(bidderId);
            before.put(instrument, own);
            ModelPosition with = new ModelPosition(bidderId);
            with.lots = lots + (own == null ? 0 : own.lots);
            with.openValueMicros = worth + (own == null ? 0 : own.openValueMicros);
            instrument.positions.put(bidderId, with);
            paid += instrument.hasPremium() ? worth : 0;
        }
        boolean isCovered =
                margin.coverMicros(bidderId, USD) - paid >= margin.stress().requiredMicros(bidderId);
        before.forEach((instrument, own) -> {
            if (own == null) {
                instrument.positions.remove(bidderId);
            } else {
                instrument.positions.put(bidderId, own);
            }
        });
        return isCovered;
    }

    private void move(ModelInstrument instrument, int accountId, long lots) {
        long worth = instrument.valueMicros(lots, instrument.valuationMicros);
        ModelPosition position = instrument.position(accountId);
        position.trade(lots, worth);
        state.say(new ExchangeEvent.PositionChanged(
                accountId, instrument.spec.instrumentId(), position.lots, position.openValueMicros));
        if (instrument.hasPremium()) {
            pay(JournalKind.PREMIUM, accountId, ModelMoney.CLEARING, worth);
        }
    }

    private void pay(JournalKind kind, int from, int to, long micros) {
        if (micros != 0) {
            state.say(state.money.move(kind, from, to, USD, micros));
        }
    }

    private void open(Auction auction, int winnerId) {
        new TreeMap<>(auction.bids).forEach((id, amount) -> {
            BidOutcome lost = amount >= auction.reserveMicros ? BidOutcome.OUTBID : BidOutcome.BELOW_RESERVE;
            say(auction, id, amount, id == winnerId ? BidOutcome.WON : lost);
        });
    }

    private void say(Auction auction, int bidderId, long amountMicros, BidOutcome outcome) {
        state.say(new ExchangeEvent.PortfolioBidOpened(auction.begun.auctionId(), bidderId, amountMicros, outcome));
    }

    private void end(Auction auction, AuctionEnd end, int bidderId, long amountMicros) {
        int accountId = auction.begun.accountId();
        running.remove(accountId);
        state.say(new ExchangeEvent.PortfolioAuctionEnded(
                auction.begun.auctionId(), accountId, USD, end, auction.reserveMicros, bidderId, amountMicros));
    }

    /** Whether a row of a state image is of an auction that runs. */
    boolean isTrue(ExchangeEvent.PortfolioAuctionBegun row) {
        return running.containsKey(row.accountId())
                && running.get(row.accountId()).begun.equals(row);
    }
}
