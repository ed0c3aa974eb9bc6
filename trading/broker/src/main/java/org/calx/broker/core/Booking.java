package org.calx.broker.core;

import java.util.Objects;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.Execution;
import org.calx.broker.client.Instrument;
import org.calx.broker.money.Account;
import org.calx.broker.money.Amounts;
import org.calx.broker.money.Statement;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenueFill;
import org.calx.model.Side;

/** Turns fills into positions, commissions, executions and confirmations. */
final class Booking {
    private final State state;
    private final Costs costs;

    Booking(State state, Costs costs) {
        this.state = state;
        this.costs = costs;
    }

    /** Lots beyond those that the child had committed go to the house, so no client is ever overfilled. */
    void fill(Child child, VenueFill fill) {
        Listing listing = child.listing;
        Route route = listing.route;
        Instrument instrument = listing.market.instrument();
        Side side = child.order.side();
        long lots = fill.lots() * child.lotSize;
        long clientLots = Math.min(lots, child.openLots());
        long price = child.conversion.toCommon(fill.priceMicros());
        long listedFee = child.rests() ? listing.contract.makerFeeMicros() : listing.contract.takerFeeMicros();
        long fee = fill.feeMicros() == VenueFill.FEE_UNKNOWN ? listedFee * fill.lots() : fill.feeMicros();
        String reference = route.name() + " " + fill.executionId();
        child.filledLots += lots;
        child.valueMicros += Amounts.value(instrument, lots, price);
        listing.positionLots += side.sign() * lots;
        route.cashMicros -= side.sign() * venueValueMicros(listing, lots, fill.priceMicros()) + fee;
        Account house = state.house().account;
        house.post(state.nowNs, Statement.Kind.VENUE_FEE, reference, route.venue.currency(), -fee);
        if (clientLots < lots) {
            long excess = lots - clientLots;
            house.trade(state.nowNs, reference, instrument, side, excess, Amounts.value(instrument, excess, price));
            route.flag("fill " + fill.executionId(), "came for a closed order, and went to the house");
        }
        costs.onFill(child, lots, price, state.toBase(route.venue.currency(), fee));
        long sequence = clientLots > 0 ? fillParent(child.parent, route.name(), clientLots, price) : 0;
        route.fills.add(new Checkpoint.Fill(
                child.parent.id,
                child.order.id(),
                fill.executionId(),
                sequence,
                lots,
                clientLots,
                fill.priceMicros(),
                child.conversion,
                fee));
    }

    /** Reports a spread's fill once both of its legs have been booked. It moves no money. */
    void fillSpread(Child child) {
        Child first = child.legs.getFirst();
        Child second = child.legs.getLast();
        long lots = first.filledLots / first.parent.ratio - child.filledLots;
        if (lots <= child.openLots()
                && first.filledLots * second.parent.ratio == second.filledLots * first.parent.ratio) {
            long valueMicros = first.valueMicros - second.valueMicros - child.valueMicros;
            child.filledLots += lots;
            child.valueMicros += valueMicros;
            fillParent(
                    child.parent,
                    child.listing.route.name(),
                    lots,
                    Amounts.averagePrice(child.parent.market.instrument(), lots, valueMicros));
        }
    }

    /** Fills lots of an order against the house, which changes no position at a venue. */
    void fillFromHouse(Parent parent, long lots, long priceMicros) {
        Instrument instrument = parent.market.instrument();
        state.house()
                .account
                .trade(
                        state.nowNs,
                        "order " + parent.id,
                        instrument,
                        parent.side.opposite(),
                        lots,
                        Amounts.value(instrument, lots, priceMicros));
        fillParent(parent, Setup.HOUSE, lots, priceMicros);
    }

    /** The value of the broker's lots at a venue's price, in its currency. */
    static long venueValueMicros(Listing listing, long lots, long venueMicros) {
        return Amounts.floor(
                Amounts.value(listing.market.instrument(), lots, venueMicros),
                listing.contract.scaleNanos(),
                Setup.ONE_NANOS);
    }

    /** @return the sequence of its execution */
    private long fillParent(Parent parent, String venue, long lots, long venuePriceMicros) {
        Instrument instrument = parent.market.instrument();
        String reference = reference(parent);
        long markup = Amounts.floor(venuePriceMicros, parent.charges.markupPpm(), Amounts.MILLION);
        long price = venuePriceMicros + parent.side.sign() * markup;
        long value = Amounts.value(instrument, lots, price);
        parent.filledLots += lots;
        parent.valueMicros += value;
        long commission = commissionMicros(parent, parent.netLots(), parent.netValueMicros()) - parent.commissionMicros;
        parent.commissionMicros += commission;
        state.house()
                .account
                .post(
                        state.nowNs,
                        Statement.Kind.MARKUP,
                        reference,
                        instrument.currency(),
                        Amounts.value(instrument, lots, markup));
        if (!parent.isAllocated() && parent.legs.isEmpty()) {
            book(parent, parent.client, lots, value, commission);
        }
        if (parent.filledLots == parent.lots && Objects.requireNonNullElse(parent.spread, parent).replacement == null) {
            parent.end = Parent.Snapshot.of(parent.market, state.nowNs);
        }
        emit(parent, Execution.Type.FILL, venue, lots, price);
        long sequence = state.sequence;
        if (parent.end != null) {
            retire(parent);
        }
        return sequence;
    }

    /** On an order's total, so that the minimum is charged once and rounding does not add up. */
    long commissionMicros(Parent parent, long lots, long valueMicros) {
        return commissionMicros(parent.charges, parent.market.instrument().currency(), lots, valueMicros);
    }

    long commissionMicros(Setup.Charges charges, String currency, long lots, long valueMicros) {
        String base = state.setup.currency();
        return Math.max(
                state.convert(charges.minMicros(), base, currency),
                state.convert(Math.multiplyExact(charges.perLotMicros(), lots), base, currency)
                        + Amounts.floor(valueMicros, charges.commissionPpm(), Amounts.MILLION));
    }

    private void book(Parent parent, Client owner, long lots, long valueMicros, long commissionMicros) {
        Instrument instrument = parent.market.instrument();
        String reference = reference(parent);
        owner.account.trade(state.nowNs, reference, instrument, parent.side, lots, valueMicros);
        owner.account.post(state.nowNs, Statement.Kind.COMMISSION, reference, instrument.currency(), -commissionMicros);
        state.house()
                .account
                .post(state.nowNs, Statement.Kind.COMMISSION, reference, instrument.currency(), commissionMicros);
    }

    private static String reference(Parent parent) {
        return "order " + parent.id + (parent.closesToday() ? TodaysTrades.CLOSE_TODAY : "");
    }

    /** Ends an order that has no live child. */
    void finish(Parent parent) {
        parent.end = Parent.Snapshot.of(parent.market, state.nowNs);
        if (parent.filledLots < parent.lots) {
            emit(parent, Execution.Type.CANCELLED);
        }
        retire(parent);
    }

    private void retire(Parent parent) {
        parent.market.open.remove(parent);
        parent.market.overtaking.remove(parent);
        for (Parent leg : parent.legs) {
            if (leg.market.open.contains(leg)) {
                leg.stop(parent.cancelReason);
                finish(leg);
            }
        }
        state.oddLots.onEnded(parent);
        parent.owners.forEach(owner -> owner.open.remove(parent));
        if (parent.netLots() == 0 || !parent.legs.isEmpty()) {
            return;
        }
        Instrument instrument = parent.market.instrument();
        long[] lots = parent.shares(parent.netLots());
        long[] values = Amounts.split(parent.netValueMicros(), lots);
        long[] commissions = Amounts.split(parent.commissionMicros, lots);
        for (int i = 0; i < lots.length; i++) {
            if (lots[i] == 0) {
                continue;
            }
            Client owner = parent.owners.get(i);
            if (parent.isAllocated()) {
                book(parent, owner, lots[i], values[i], commissions[i]);
            }
            state.feed
                    .confirmations()
                    .add(new Confirmation(
                            ++state.sequence,
                            state.nowNs,
                            owner.name(),
                            parent.id,
                            parent.clientOrderId,
                            instrument.name(),
                            instrument.currency(),
                            parent.side,
                            lots[i],
                            Amounts.averagePrice(instrument, parent.netLots(), parent.netValueMicros()),
                            values[i],
                            commissions[i]));
        }
    }

    void emit(Parent parent, Execution.Type type) {
        emit(parent, type, "", 0, 0);
    }

    private void emit(Parent parent, Execution.Type type, String venue, long lots, long priceMicros) {
        state.feed
                .executions()
                .add(new Execution(++state.sequence, state.nowNs, type, parent.view(), venue, lots, priceMicros, 0));
    }
}
