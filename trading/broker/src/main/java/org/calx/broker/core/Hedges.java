package org.calx.broker.core;

import java.util.HashMap;
import java.util.Map;

/** What an order would do to portfolio margin, so that an account without credit can still lower its risk. */
final class Hedges {
    private final State state;
    private final Margins margins;

    Hedges(State state, Margins margins) {
        this.state = state;
        this.margins = margins;
    }

    boolean removesHedge(Client owner, Parent parent) {
        return Margins.isScanned(parent.market) && changeMicros(owner, parent) > 0;
    }

    /** The margin that its fill would free. Two orders could hedge the same risk twice, so only a product's first frees any. */
    long freedMicros(Client owner, Parent parent) {
        return isFirst(owner, parent) ? -changeMicros(owner, parent) : 0;
    }

    /**
     * Closing either leg of a spread adds margin. An account that cannot lower its margin by closing any lot may close one all the
     * same. It can then close a lot of the other leg, and must before it goes on.
     */
    boolean isLeggingOut(Client owner, Parent parent) {
        return parent.unbookedLots(owner) == 1
                && isFirst(owner, parent)
                && owner.account.positions().keySet().stream()
                        .map(state.markets::get)
                        .filter(market -> isSameProduct(market, parent.market))
                        .allMatch(market ->
                                changeMicros(owner, market, -Long.signum(owner.account.lots(market.name()))) >= 0);
    }

    private static boolean isFirst(Client owner, Parent parent) {
        return Margins.isScanned(parent.market)
                && owner.open.stream()
                        .takeWhile(open -> open != parent)
                        .noneMatch(open -> isSameProduct(open.market, parent.market));
    }

    private static boolean isSameProduct(Market market, Market scanned) {
        return Margins.isScanned(market) && market.series.product().equals(scanned.series.product());
    }

    private long changeMicros(Client owner, Parent parent) {
        if (parent.spread != null) {
            Map<Market, Long> addedLots = new HashMap<>();
            parent.spread.legs.forEach(leg -> addedLots.put(leg.market, leg.side.sign() * leg.unbookedLots(owner)));
            return changeMicros(margins, owner, addedLots);
        }
        return changeMicros(owner, parent.market, parent.side.sign() * parent.unbookedLots(owner));
    }

    /** As at the venue, an option that gives no offset in the stress still counts as protection. */
    private long changeMicros(Client owner, Market market, long addedLots) {
        long micros = changeMicros(margins, owner, Map.of(market, addedLots));
        if (!market.isOption()) {
            return micros;
        }
        long scannedMicros = changeMicros(margins.scanned(), owner, Map.of(market, addedLots));
        return addedLots > 0 ? Math.min(micros, scannedMicros) : Math.max(micros, scannedMicros);
    }

    private static long changeMicros(Margins margins, Client owner, Map<Market, Long> addedLots) {
        return margins.inBase(margins.byCurrency(owner, addedLots)) - margins.inBase(margins.byCurrency(owner));
    }
}
