package org.calx.supervision.surveillance;

import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.api.event.ExchangeEvent.OrderAccepted;
import org.calx.api.event.ExchangeEvent.OrderRejected;
import org.calx.api.event.ExchangeEvent.PositionChanged;
import org.calx.api.event.ExchangeEvent.ProductParametersSet;
import org.calx.api.event.ExchangeEvent.RiskRulesSet;
import org.calx.model.OrderType;
import org.calx.model.Side;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Facts;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** Large positions, pooled by control group, and fat fingers. */
final class Sizes implements Conduct, Stateful {
    private static final int MIN_HISTORY_ORDERS = 10;
    private static final int MIN_LOTS = 200;
    private static final int MIN_TICKS = 20;

    private final Watch watch;
    /** Orders and their lots, by group and product. */
    private final Long2ObjectHashMap<long[]> usual = new Long2ObjectHashMap<>();

    /** The last market order. Its price is the exchange's protection limit, so it is judged by its fills. */
    private long marketOrderId;

    Sizes(Watch watch) {
        this.watch = watch;
    }

    @Override
    public void entered(Order order) {
        long priceTicks = order.id == marketOrderId ? 0 : order.priceTicks;
        check(order.groupId, order.book, order.side, priceTicks, order.quantityLots, order.id);
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        Fill taker = buy.aggressor() ? buy : sell;
        if (taker.order() != null && taker.orderId() == marketOrderId) {
            checkPrice(taker.groupId(), taker.book(), taker.side(), taker.priceTicks(), marketOrderId);
        }
    }

    private void checkPrice(int groupId, Book book, Side side, long priceTicks, long orderId) {
        double through = (priceTicks - book.markTicks()) * side.sign();
        int minTicks = MIN_TICKS * watch.market.baseTicks(book);
        if (book.isOutright()
                && priceTicks != 0
                && through >= Math.max(minTicks, watch.get(Threshold.FAT_FINGER_MOVE) * Math.abs(book.markTicks()))) {
            watch.raise(
                    "fat_finger",
                    groupId,
                    book,
                    List.of(orderId),
                    "An order was priced %.0f ticks through the mark.",
                    through);
        }
    }

    private void check(int groupId, Book book, Side side, long priceTicks, long lots, long orderId) {
        checkPrice(groupId, book, side, priceTicks, orderId);
        long[] own = usual.computeIfAbsent(Watch.key(groupId, book.product.productId()), key -> new long[2]);
        if (own[0] >= MIN_HISTORY_ORDERS
                && lots >= MIN_LOTS
                && lots >= watch.get(Threshold.FAT_FINGER_SIZE_RATIO) * own[1] / own[0]) {
            watch.raise(
                    "fat_finger",
                    groupId,
                    book,
                    List.of(orderId),
                    "An order of %d lots, where its average is %d.",
                    lots,
                    own[1] / own[0]);
        } else if (orderId != 0) {
            own[0]++;
            own[1] += lots;
        }
    }

    @Override
    public void saw(Record event) {
        if (event instanceof OrderAccepted e && e.type() == OrderType.MARKET) {
            marketOrderId = e.orderId();
        } else if (event instanceof OrderRejected e && watch.market.book(e.instrumentId()) != null) {
            check(
                    watch.market.group(e.accountId()),
                    watch.market.book(e.instrumentId()),
                    e.side(),
                    e.type() == OrderType.MARKET ? 0 : e.priceTicks(),
                    e.quantityLots(),
                    0);
        } else if (event instanceof PositionChanged e && watch.market.book(e.instrumentId()) != null) {
            Book book = watch.market.book(e.instrumentId());
            int groupId = watch.market.group(e.accountId());
            long before = book.groupPosition(groupId);
            long lots = Math.abs(before + e.positionLots() - book.position(e.accountId()));
            if (!watch.market.isCarrying()) {
                checkAccountable(groupId, book, e.positionLots() - book.position(e.accountId()));
            }
            if (lots > Math.abs(before) && !watch.market.isCarrying() && !watch.market.isHedger(e.accountId(), book)) {
                grown(groupId, book, lots);
            }
        } else if (event instanceof Facts.GroupSet e && watch.market.group(e.accountId()) != e.groupId()) {
            for (Book book : watch.market.books()) {
                long before = book.groupPosition(e.groupId());
                long lots = Math.abs(before + book.position(e.accountId()));
                checkAccountable(e.groupId(), book, book.position(e.accountId()));
                if (lots > Math.abs(before) && !watch.market.isHedger(e.accountId(), book)) {
                    grown(e.groupId(), book, lots);
                }
            }
        }
    }

    /** Accountability levels are multiples of the spot-month limit, and also apply to hedgers. */
    private void checkAccountable(int groupId, Book book, long addedLots) {
        double monthFactor = watch.get(Threshold.ACCOUNTABLE_MONTH);
        double allFactor = watch.get(Threshold.ACCOUNTABLE_ALL_MONTHS);
        if (monthFactor + allFactor == 0 || addedLots == 0 || !book.isOutright()) {
            return;
        }
        RiskRulesSet set = watch.market
                .latest(RiskRulesSet.class, book.product.productId())
                .orElse(null);
        if (set == null || set.rules().spotMonthDays() <= 0 || watch.hasRaised("accountability", groupId, book)) {
            return;
        }
        long spotLots = set.rules().spotMonthLimitLots();
        long netLots = 0;
        for (Book each : watch.market.books()) {
            if (each.isOutright() && each.product.productId() == book.product.productId()) {
                netLots += each.groupPosition(groupId);
            }
        }
        checkLevel(groupId, book, book.groupPosition(groupId), addedLots, monthFactor * spotLots, "this month");
        checkLevel(groupId, book, netLots, addedLots, allFactor * spotLots, "all months");
    }

    private void checkLevel(int groupId, Book book, long beforeLots, long addedLots, double levelLots, String scope) {
        long lots = Math.abs(beforeLots + addedLots);
        if (levelLots > 0 && lots > levelLots && lots > Math.abs(beforeLots)) {
            watch.raise(
                    "accountability",
                    groupId,
                    book,
                    List.of(),
                    "The group holds %d lots in %s; the accountability level is %.0f.",
                    lots,
                    scope,
                    levelLots);
        }
    }

    private void grown(int groupId, Book book, long lots) {
        if (watch.hasRaised("large_position", groupId, book)) {
            return;
        }
        ProductParametersSet set = watch.market
                .latest(ProductParametersSet.class, book.product.productId())
                .orElse(null);
        long limit = set == null ? 0 : set.parameters().positionLimitLots();
        if (limit > 0 && lots >= watch.get(Threshold.POSITION_LIMIT_SHARE) * limit) {
            watch.raise(
                    "large_position",
                    groupId,
                    book,
                    List.of(),
                    "The group holds %d lots; one account's limit is %d.",
                    lots,
                    limit);
        } else if (lots >= watch.get(Threshold.CORNER_LOTS) && 2 * lots >= book.openInterestLots) {
            watch.raise(
                    "large_position",
                    groupId,
                    book,
                    List.of(),
                    "The group holds %d lots of an open interest of %d.",
                    lots,
                    Math.max(lots, book.openInterestLots));
        }
    }

    @Override
    public void transfer(StateTransfer state) {
        state.all(usual, own -> state.of(own == null ? new long[2] : own));
        marketOrderId = state.of(marketOrderId);
    }
}
