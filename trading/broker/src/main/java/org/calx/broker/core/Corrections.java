package org.calx.broker.core;

import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.Instrument;
import org.calx.broker.money.Amounts;
import org.calx.broker.money.Statement;
import org.calx.model.Side;

/** Books an operator's entry for what a venue did outside the broker's orders, such as a close-out. No credit is checked. */
final class Corrections {
    private static final long MAX_VALUE_MICROS = 1_000_000_000 * Amounts.MILLION;

    private final State state;

    Corrections(State state) {
        this.state = state;
    }

    void book(Input.Correct trade) {
        Client client = state.client(trade.client());
        Market market = state.market(trade.instrument());
        Route route = state.route(trade.venue());
        Listing listing = State.found(
                market.listings.stream()
                        .filter(each -> each.route == route)
                        .findFirst()
                        .orElse(null),
                BrokerException.Reason.INVALID_REQUEST,
                "listing at ",
                route.name());
        check(trade, listing);
        Instrument instrument = market.instrument();
        long lots = Math.abs(trade.lots());
        long value = Amounts.value(instrument, lots, trade.priceMicros());
        Side side = trade.lots() > 0 ? Side.BUY : Side.SELL;
        if (isRepeated(trade, side.sign() * value)) {
            return;
        }
        String reference = "correction " + trade.reference();
        long refund = trade.refundMicros();
        listing.positionLots += trade.lots();
        route.cashMicros -= side.sign() * state.convert(value, instrument.currency(), route.venue.currency());
        route.activity++;
        route.askedNs = 0;
        client.account.trade(state.nowNs, reference, instrument, side, lots, value);
        client.account.post(state.nowNs, Statement.Kind.COMMISSION, reference, instrument.currency(), refund);
        state.house().account.post(state.nowNs, Statement.Kind.COMMISSION, reference, instrument.currency(), -refund);
        state.feed
                .confirmations()
                .add(new Confirmation(
                        ++state.sequence,
                        state.nowNs,
                        client.name(),
                        state.nextId(),
                        trade.reference(),
                        instrument.name(),
                        instrument.currency(),
                        side,
                        lots,
                        trade.priceMicros(),
                        value,
                        0));
    }

    private static void check(Input.Correct trade, Listing listing) {
        Intake.checkId(trade.reference());
        State.require(!listing.market.isSpread, "a spread is corrected in its legs");
        long price = trade.priceMicros();
        long lotSize = listing.contract.lotSize();
        State.require(
                price > 0 && price / 10 <= listing.market.markMicros,
                "the price must be positive, and at most ten times the mark");
        long maxLots = MAX_VALUE_MICROS / price / listing.market.instrument().unitsPerLot();
        State.require(
                trade.lots() != 0 && trade.lots() % lotSize == 0 && trade.lots() >= -maxLots && trade.lots() <= maxLots,
                "lots must be a multiple of " + lotSize + ", not zero, and worth at most 1,000,000,000");
        State.require(
                trade.refundMicros() >= 0
                        && trade.refundMicros()
                                <= Amounts.value(listing.market.instrument(), Math.abs(trade.lots()), price),
                "the refund must be from zero to the trade's value");
    }

    private boolean isRepeated(Input.Correct trade, long signedValueMicros) {
        String key = String.join(" ", "correct", trade.venue(), trade.client(), trade.instrument(), trade.reference());
        long cost = signedValueMicros - trade.refundMicros();
        Long earlier = state.references.putIfAbsent(key, cost);
        if (earlier != null && earlier != cost) {
            throw new BrokerException(
                    BrokerException.Reason.DUPLICATE_ID, "the reference " + trade.reference() + " has other terms");
        }
        return earlier != null;
    }
}
