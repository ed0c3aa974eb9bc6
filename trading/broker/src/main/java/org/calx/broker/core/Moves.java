package org.calx.broker.core;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.Series;
import org.calx.broker.money.Amounts;
import org.calx.model.Side;

/**
 * Books changes of position that no order caused. A venue's change goes to the house, which passes it on to clients, so the
 * accounts always add up to the venues' positions.
 */
final class Moves {
    private final State state;

    Moves(State state) {
        this.state = state;
    }

    /** @param lots the broker's, negative for a sale */
    void atVenue(Listing listing, long lots, long venueMicros, String reference) {
        listing.positionLots += lots;
        listing.route.cashMicros -= Long.signum(lots) * Booking.venueValueMicros(listing, Math.abs(lots), venueMicros);
        listing.route.activity++;
        listing.route.askedNs = 0;
        trade(state.house(), listing.market, lots, listing.conversion.toCommon(venueMicros), reference);
    }

    /** The client trades with the house, and gets a confirmation. */
    void toClient(Client client, Market market, long lots, long priceMicros, String reference) {
        if (lots == 0 || client == state.house()) {
            return;
        }
        trade(client, market, lots, priceMicros, reference);
        trade(state.house(), market, -lots, priceMicros, reference + " for " + client.name());
        Instrument instrument = market.instrument();
        state.feed
                .confirmations()
                .add(new Confirmation(
                        ++state.sequence,
                        state.nowNs,
                        client.name(),
                        state.nextId(),
                        reference,
                        instrument.name(),
                        instrument.currency(),
                        lots > 0 ? Side.BUY : Side.SELL,
                        Math.abs(lots),
                        priceMicros,
                        Amounts.value(instrument, Math.abs(lots), priceMicros),
                        0));
    }

    /** The client gives up lots of an option, or is relieved of them if they are negative, and trades its future at the strike. */
    void exercise(Client client, Market option, long heldLots) {
        Series series = option.series;
        String reference = heldLots > 0 ? "exercise" : "assignment";
        toClient(client, option, -heldLots, 0, reference);
        toClient(
                client,
                state.market(series.exercisedInto()),
                series.kind() == Series.Kind.CALL ? heldLots : -heldLots,
                series.strikeMicros(),
                reference);
    }

    boolean isExercisable(Market market) {
        return market.isOption() && state.markets.containsKey(market.series.exercisedInto());
    }

    static boolean isInTheMoney(Market option, long futureMicros) {
        return (option.series.kind() == Series.Kind.CALL ? 1 : -1) * (futureMicros - option.series.strikeMicros()) > 0;
    }

    /** Spreads lots over the accounts that hold one side, the house too, pro rata and no further than they hold. Each call is a turn at the odd lots. @return signed like the side */
    Map<Client, Long> proRata(Market market, int sign, long lots) {
        return proRata(market, sign, lots, _ -> true);
    }

    /** The same among some accounts. */
    Map<Client, Long> proRata(Market market, int sign, long lots, Predicate<Client> among) {
        List<Client> holders = state.clients.values().stream()
                .filter(client -> sign * ownLots(client, market) > 0)
                .filter(among)
                .toList();
        Map<String, Long> held = new LinkedHashMap<>();
        holders.forEach(client -> held.put(client.name(), sign * ownLots(client, market)));
        long[] parts = state.oddLots.impose(
                Math.min(lots, held.values().stream().mapToLong(Long::longValue).sum()), held);
        Map<Client, Long> shares = new LinkedHashMap<>();
        for (int i = 0; i < parts.length; i++) {
            shares.put(holders.get(i), sign * parts[i]);
        }
        return shares;
    }

    /** Without what is in a client's own accounts, or what the house holds only until an expiry reaches the clients. */
    private long ownLots(Client client, Market market) {
        return client.account.lots(market.name())
                - (client == state.house() ? market.expiredLots : VenueAccounts.ownLots(client, market));
    }

    private void trade(Client client, Market market, long lots, long priceMicros, String reference) {
        if (lots != 0) {
            client.account.trade(
                    state.nowNs,
                    reference,
                    market.instrument(),
                    lots > 0 ? Side.BUY : Side.SELL,
                    Math.abs(lots),
                    Amounts.value(market.instrument(), Math.abs(lots), priceMicros));
        }
    }
}
