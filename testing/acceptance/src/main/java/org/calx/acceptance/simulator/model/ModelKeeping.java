package org.calx.acceptance.simulator.model;

import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.client.OrderTerms;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AuctionOnly;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.Pricing;
import org.calx.model.RejectReason;
import org.calx.model.SelfMatch;
import org.calx.model.TriggerPrice;

/** The version of its protocol that the venue is at, and whose events are retained. */
final class ModelKeeping {
    private static final int VERSION_OF_RETAINED_EVENTS = 2;
    private static final int VERSION_OF_MINIMUMS = 6;
    private static final int VERSION_OF_AUCTIONS = 7;
    private static final int VERSION_OF_QUALIFIED_ORDERS = 8;
    private static final int VERSION_OF_INSTRUCTED_ORDERS = 9;
    private static final int VERSION_OF_GUARDS = 9;
    private static final int VERSION_OF_RESULTS = 9;
    private static final int VERSION_OF_PROTECTIONS = 9;
    private static final int VERSION_OF_VEGA = 10;
    private static final int VERSION_OF_OPEN_VENUE = 11;
    private static final int VERSION_OF_DEFAULTER_PAYS_FIRST = 12;
    private static final int VERSION_OF_THIN_VENUE = 13;
    private static final int VERSION_OF_KEPT_PROMISES = 14;
    private static final int VERSION_OF_SAFE_RESENDS = 15;
    private static final int VERSION_OF_FOLLOW_THROUGH = 16;
    private static final long RESEND_WINDOW_NS = 900_000_000_000L;
    private static final int VERSION_OF_LASTING_HALTS = 3;
    private static final int VERSION_OF_ORDER_TERMS = 5;
    private static final long MOST_NS = 7L * 24 * 3_600 * 1_000_000_000;

    private final ModelState state;
    private final Map<Integer, ExchangeEvent.EventsRetained> retained = new TreeMap<>();
    private int version = 1;

    ModelKeeping(ModelState state) {
        this.state = state;
    }

    /** Whether the request is of a later version than the venue's. */
    boolean isLater(Request request) {
        boolean isOfQuotes = request instanceof Request.SetQuoteGroup
                || request instanceof Request.ResetQuoteGroup
                || request instanceof Request.Quote;
        boolean isProtection = request instanceof Request.SetKillSwitch
                || request instanceof Request.CancelOrders
                || request instanceof Request.AskForQuote
                || request instanceof Request.ProposeBlock
                || request instanceof Request.ConfirmBlock
                || request instanceof Request.WithdrawBlock
                || request instanceof Request.RequestWithdrawal
                || request instanceof Request.CancelWithdrawal
                || request instanceof Request.SettleWithdrawal
                || request instanceof Request.BookDeposit
                || request instanceof Request.BidForPortfolio
                || request instanceof Request.BustTrade
                || request instanceof Request.AdjustTrade
                || request instanceof Request.SetHalt
                || request instanceof Request.SetBlockRules;
        boolean isSpread = request instanceof Request.ListInstrument listing
                && listing.spec().spread() != null;
        return (isProtection || isSpread) && version < VERSION_OF_PROTECTIONS
                || isOfQuotes && version < VERSION_OF_QUALIFIED_ORDERS
                || request instanceof Request.SetQuoteGroup set && set.vegaMicros() != 0 && version < VERSION_OF_VEGA
                || request instanceof Request.SetGuards && version < VERSION_OF_GUARDS
                || request instanceof Request.OfHouse(PublishIndexState _) && version < VERSION_OF_KEPT_PROMISES
                || request instanceof Request.RetainEvents && version < VERSION_OF_RETAINED_EVENTS
                || request instanceof Request.Submit submit
                        && ModelStops.isStop(submit.order())
                        && version < VERSION_OF_ORDER_TERMS
                || request instanceof Request.Submit stop && stop.protective() && version < VERSION_OF_FOLLOW_THROUGH
                || request instanceof Request.Submit least
                        && least.order().terms().minimumLots() != 0
                        && version < VERSION_OF_MINIMUMS
                || request instanceof Request.Submit submitted
                        && isQualified(submitted.order().terms())
                        && version < VERSION_OF_QUALIFIED_ORDERS
                || request instanceof Request.Submit instructed
                        && isInstructed(instructed.order().terms())
                        && version < VERSION_OF_INSTRUCTED_ORDERS;
    }

    private static boolean isInstructed(OrderTerms terms) {
        return terms.pricing() != Pricing.AS_GIVEN
                || terms.triggerPrice() != TriggerPrice.LAST_TRADE
                || terms.takesProfit()
                || terms.auctionOnly() != AuctionOnly.NONE
                || terms.stopTicks() != OrderTerms.NONE.stopTicks()
                || terms.profitTicks() != OrderTerms.NONE.profitTicks()
                || terms.lossTicks() != OrderTerms.NONE.lossTicks()
                || terms.trailTicks() != 0;
    }

    private static boolean isQualified(OrderTerms terms) {
        return terms.selfMatch() != SelfMatch.TRADE
                || terms.displayLots() != 0
                || terms.reduceOnly()
                || (terms.goodTilNs() | terms.quoteGroup()) != 0;
    }

    /** Whether time runs on while a new leader's clock is behind. */
    boolean timeRunsOn() {
        return version >= VERSION_OF_ORDER_TERMS;
    }

    /** Whether a halt lasts until it is lifted. */
    boolean haltsLast() {
        return version >= VERSION_OF_LASTING_HALTS;
    }

    /** Whether it matters which call is the closing one: some orders are for that alone. */
    boolean tellsCallsApart() {
        return version >= VERSION_OF_INSTRUCTED_ORDERS;
    }

    /** Whether it is remembered what was made with closed lots. */
    boolean remembersResults() {
        return version >= VERSION_OF_RESULTS;
    }

    /** Whether markets hold auctions. */
    boolean holdsAuctions() {
        return version >= VERSION_OF_AUCTIONS;
    }

    RejectReason goTo(int next) {
        if (next != version + 1) {
            return RejectReason.NOT_NEXT_PROTOCOL_VERSION;
        }
        version = next;
        state.clientsMaySettle = version >= VERSION_OF_SAFE_RESENDS;
        state.callCancelsOpening = version >= VERSION_OF_FOLLOW_THROUGH;
        state.resendWindowNs = version >= VERSION_OF_SAFE_RESENDS ? RESEND_WINDOW_NS : 0;
        state.gains.areTracked = version >= VERSION_OF_THIN_VENUE;
        state.isThinVenue = version >= VERSION_OF_THIN_VENUE;
        state.keepsPromises = version >= VERSION_OF_KEPT_PROMISES;
        state.isOpenVenue = version >= VERSION_OF_OPEN_VENUE;
        state.defaulterPaysFirst = version >= VERSION_OF_DEFAULTER_PAYS_FIRST;
        state.markets.values().forEach(market -> market.bandsCountImplied = state.defaulterPaysFirst);
        if (version == VERSION_OF_DEFAULTER_PAYS_FIRST) {
            state.instruments.values().forEach(ModelNewDate::age);
        }
        if (version == VERSION_OF_AUCTIONS) {
            // Of what was entered before, the last settlement counts.
            state.instruments.values().stream()
                    .flatMap(instrument -> instrument.positions.values().stream())
                    .forEach(position -> position.entryValueMicros = position.openValueMicros);
        }
        if (version == VERSION_OF_RESULTS) {
            state.instruments.values().stream()
                    .flatMap(instrument -> instrument.positions.values().stream())
                    .forEach(position -> position.realisedMicros = 0);
        }
        if (version == VERSION_OF_PROTECTIONS) {
            state.capsQuotes = true;
            state.accounts.values().stream()
                    .flatMap(account -> account.quoteGroups.values().stream())
                    .forEach(group -> group.capLots = group.limits.lots());
        }
        state.say(new ExchangeEvent.ProtocolVersionSet(version));
        return RejectReason.NONE;
    }

    RejectReason retain(Request.RetainEvents request, int senderId) {
        if (request.afterSequence() < 0 || request.durationNs() < 0 || request.durationNs() > MOST_NS) {
            return RejectReason.INVALID_PARAMETER;
        }
        long untilNs = request.durationNs() == 0 ? 0 : state.nowNs + request.durationNs();
        ExchangeEvent.EventsRetained row = new ExchangeEvent.EventsRetained(senderId, request.afterSequence(), untilNs);
        retained.put(senderId, row);
        state.say(row);
        return RejectReason.NONE;
    }

    /** Whether a row of a state image is true. */
    boolean isTrue(ExchangeEvent.ProtocolVersionSet row) {
        return row.version() == version;
    }

    /** Whether a row of a state image is true. */
    boolean isTrue(ExchangeEvent.EventsRetained row) {
        return row.equals(retained.get(row.senderId()));
    }
}
