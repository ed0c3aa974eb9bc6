package org.calx.supervision.surveillance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent.MarketPhaseChanged;
import org.calx.api.event.ExchangeEvent.SettlementExplained;
import org.calx.api.event.ExchangeEvent.SettlementPriceSet;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.PriceRule;
import org.calx.model.SettlementTier;
import org.calx.model.Side;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Facts;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** Marking the close or the index: the price is computed again without one group, and the difference valued on its position. */
final class Marking implements Conduct, Stateful {
    private static final double MIN_TICKS = 0.999;
    /** Enough to change the rounded price more often than not. */
    private static final double MIN_TRADED_TICKS = 0.5;

    private static final int GAIN_TO_COST = 3;

    private static final class Share implements Stateful {
        final Evidence evidence = new Evidence();
        long lots;
        long valueTicks;
        long netLots;
        long netValueTicks;
        /** The same lots at the mid that each order met. */
        double midValueTicks;

        @Override
        public void transfer(StateTransfer state) {
            state.into(evidence);
            lots = state.of(lots);
            valueTicks = state.of(valueTicks);
            netLots = state.of(netLots);
            netValueTicks = state.of(netValueTicks);
            midValueTicks = state.of(midValueTicks);
        }
    }

    /** The closing trades of an instrument that has settled. */
    private static final class Settled implements Stateful {
        final Map<Integer, Share> groups = new TreeMap<>();
        Book book;
        Share total;

        @Override
        public void transfer(StateTransfer state) {
            state.objects(groups, Share::new);
            book = Book.transfer(state, book);
            total = state.of(total, Share::new);
        }
    }

    private final Watch watch;
    /** By instrument: all trades of the closing phase, and those that each group took. */
    private final Map<Integer, Share> totals = new HashMap<>();

    private final Map<Integer, Map<Integer, Share>> takers = new HashMap<>();
    private final Map<Integer, Long> closingSinceNs = new HashMap<>();

    /** The latest settlement, or null if it had no closing trades. A curve names its rule only in the next event. */
    private Settled settled;

    private long lastOrderId;
    private double lastMidTicks;

    Marking(Watch watch) {
        this.watch = watch;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        if (onBook && watch.market.phase(buy.book()) == MarketPhase.CLOSING) {
            Fill taker = buy.aggressor() ? buy : sell;
            if (taker.orderId() != lastOrderId || taker.order() == null) {
                lastOrderId = taker.orderId();
                Long bid = buy.book().best(Side.BUY);
                Long ask = buy.book().best(Side.SELL);
                lastMidTicks =
                        bid == null || ask == null || taker.order() == null ? taker.priceTicks() : (bid + ask) / 2.0;
            }
            add(totals.computeIfAbsent(buy.book().id(), id -> new Share()), taker);
            add(
                    takers.computeIfAbsent(buy.book().id(), id -> new TreeMap<>())
                            .computeIfAbsent(taker.groupId(), id -> new Share()),
                    taker);
        }
    }

    private void add(Share share, Fill fill) {
        share.evidence.add(fill.orderId());
        share.lots += fill.lots();
        share.valueTicks += fill.lots() * fill.priceTicks();
        share.midValueTicks += fill.lots() * lastMidTicks;
        share.netLots += fill.side().sign() * fill.lots();
        share.netValueTicks += fill.side().sign() * fill.lots() * fill.priceTicks();
    }

    @Override
    public void saw(Record event) {
        if (event instanceof MarketPhaseChanged e && e.phase() == MarketPhase.CLOSING) {
            closingSinceNs.putIfAbsent(e.marketId(), watch.market.nowNs());
        } else if (event instanceof SettlementPriceSet e && watch.market.book(e.instrumentId()) != null) {
            Book book = watch.market.book(e.instrumentId());
            settled = totals.containsKey(book.id()) ? new Settled() : null;
            if (settled != null) {
                settled.book = book;
                settled.total = totals.remove(book.id());
                settled.groups.putAll(takers.remove(book.id()));
            }
            if (e.tier() == SettlementTier.VOLUME_WEIGHTED) {
                checkTrades();
            } else if (e.tier() == SettlementTier.BOOK_MID) {
                Stream.of(Side.values()).forEach(side -> byOrders(book, side));
            }
        } else if (event instanceof SettlementExplained e
                && e.price().rule() == PriceRule.TRADES
                && watch.market.book(e.instrumentId()) != null) {
            checkTrades();
        } else if (event instanceof Facts.IndexInfluence e) {
            byInputs(e);
        }
    }

    private void checkTrades() {
        if (settled != null) {
            settled.groups.forEach((group, own) -> byTrades(settled.book, group, own, settled.total));
        }
    }

    private void byTrades(Book book, int groupId, Share own, Share total) {
        double without = own.lots == total.lots
                ? book.markTicks()
                : (double) (total.valueTicks - own.valueTicks) / (total.lots - own.lots);
        double moved = (double) total.valueTicks / total.lots - without;
        long held = book.groupPosition(groupId) - own.netLots;
        double gain = book.worth(moved, held);
        double overpaid = book.worth(own.netValueTicks - without * own.netLots, 1);
        // Others who sold at the bid make any buyer look as if it had raised the price, so their trades also count at
        // the mid.
        double othersMid =
                own.lots == total.lots ? without : (total.midValueTicks - own.midValueTicks) / (total.lots - own.lots);
        double pushed = (own.valueTicks - othersMid * own.lots) / total.lots;
        if (Math.abs(moved) >= MIN_TRADED_TICKS * watch.market.baseTicks(book)
                && own.netLots * moved > 0
                && Math.min(gain, book.worth(pushed, held)) >= watch.get(Threshold.MARKING_GAIN)
                && gain >= GAIN_TO_COST * overpaid) {
            watch.raise(
                    "marking_the_close",
                    groupId,
                    book,
                    own.evidence.orderIds,
                    "Its %d of %d closing lots moved the settlement price by %.1f ticks: a gain of %.0f %s on %d lots, for %.0f overpaid.",
                    own.lots,
                    total.lots,
                    moved,
                    gain,
                    book.product.currency(),
                    held,
                    overpaid);
        }
    }

    /** A mid can be moved without trading, by a small order that improves the best price late. */
    private void byOrders(Book book, Side side) {
        List<Order> orders = book.levels(side).values().stream()
                .limit(10)
                .flatMap(Set::stream)
                .toList();
        Order best = orders.isEmpty() ? null : orders.getFirst();
        if (best == null
                || best.restedNs < closingSinceNs.getOrDefault(book.product.marketId(), Long.MAX_VALUE)
                || book.depth(side.opposite(), 10, order -> order.groupId == best.groupId) > 0) {
            return;
        }
        orders.stream()
                .filter(order -> order.groupId != best.groupId)
                .findFirst()
                .ifPresent(next -> {
                    double moved = (best.priceTicks - next.priceTicks) / 2.0;
                    long held = book.groupPosition(best.groupId);
                    if (Math.abs(moved) >= MIN_TICKS * watch.market.baseTicks(book)
                            && book.worth(moved, held) >= watch.get(Threshold.MARKING_GAIN)
                            && Math.abs(held) >= 50 * best.remainingLots) {
                        watch.raise(
                                "marking_the_close",
                                best.groupId,
                                book,
                                List.of(best.id),
                                "Its late order of %d lots moved the closing mid by %.1f ticks: a gain of %.0f %s on %d lots.",
                                best.remainingLots,
                                moved,
                                book.worth(moved, held),
                                book.product.currency(),
                                held);
                    }
                });
    }

    /** One fixing is one of about 21 that a month's average has; a calendar month's share of business days stands for that. */
    private void byInputs(Facts.IndexInfluence e) {
        int groupId = watch.market.group(e.accountId());
        for (Book book : watch.market.books()) {
            InstrumentSpec spec = book.spec;
            if (spec.productId() == e.productId()
                    && spec.kind() == InstrumentKind.MONTH_FUTURE
                    && spec.firstFixingDay() <= e.day()
                    && e.day() <= spec.lastFixingDay()) {
                double fixings = Math.max(1, (spec.lastFixingDay() - spec.firstFixingDay() + 1) * 5.0 / 7);
                double moved = (double) (e.fixingMicros() - e.withoutMicros()) / book.product.tickMicros();
                double gain = book.worth(moved / fixings, book.groupPosition(groupId));
                if (Math.abs(moved) >= MIN_TICKS * watch.market.baseTicks(book)
                        && gain * fixings >= watch.get(Threshold.MARKING_GAIN)) {
                    watch.raise(
                            "marking_the_index",
                            groupId,
                            book,
                            List.of(),
                            "Its inputs moved the fixing by %.1f ticks: a gain of %.0f %s a fixing on %d lots.",
                            moved,
                            gain,
                            book.product.currency(),
                            book.groupPosition(groupId));
                }
            }
        }
    }

    @Override
    public void transfer(StateTransfer state) {
        state.objects(totals, Share::new);
        state.all(takers, groups -> state.objects(groups == null ? new TreeMap<>() : groups, Share::new));
        state.all(closingSinceNs, state::plain);
        settled = state.of(settled, Settled::new);
        lastOrderId = state.of(lastOrderId);
        lastMidTicks = state.of(lastMidTicks);
    }
}
