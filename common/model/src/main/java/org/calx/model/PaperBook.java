package org.calx.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A copy of resting orders that is matched on paper, in priority order, to find the executable quantity. Lots that reduce-only cuts,
 * quote protection or self-trade prevention would remove before their turn do not count. The exchange prices its auctions with it, and
 * market data the indicative price.
 *
 * <p>One-cancels-the-other needs no rule here: the buy of a pair is below its sell, so at most one of them counts at any price.
 *
 * <p>An instance answers one question.
 */
public final class PaperBook {
    /** The state of the orders' accounts in the instrument. */
    public interface Owners {
        /** The position, below zero if it is short. */
        long positionLots(int accountId);

        /** What a quote group has traded in its present window. */
        QuoteUsage usage(int accountId, int quoteGroup);
    }

    private static final class Entry {
        private final PaperOrder order;
        private final long orderId;
        private long shownLots;
        private long remainingLots;

        private Entry(PaperOrder order, long orderId) {
            this.orderId = orderId;
            this.order = order;
            shownLots = order.shownLots();
            remainingLots = order.shownLots() + order.hiddenLots();
        }
    }

    /** Positions and quote groups as paper fills have left them. */
    private final class Accounts {
        private final Map<Integer, Long> positions = new TreeMap<>();
        private final Map<Long, QuoteUsage> groups = new TreeMap<>();

        private Accounts copy() {
            Accounts copy = new Accounts();
            copy.positions.putAll(positions);
            copy.groups.putAll(groups);
            return copy;
        }

        private long positionLots(int accountId) {
            return positions.computeIfAbsent(accountId, owners::positionLots);
        }

        private QuoteUsage usage(PaperOrder order) {
            return groups.computeIfAbsent(
                    groupKey(order), unused -> owners.usage(order.accountId(), order.quoteGroup()));
        }

        private long executableLots(Entry entry) {
            PaperOrder order = entry.order;
            if (order.quoteGroup() != 0 && usage(order).isAtLimit()) {
                return 0;
            }
            return order.reduceOnly()
                    ? Math.min(entry.remainingLots, Math.max(0, -order.side().sign() * positionLots(order.accountId())))
                    : entry.remainingLots;
        }

        private void fill(PaperOrder order, long lots) {
            positions.put(
                    order.accountId(),
                    positionLots(order.accountId()) + order.side().sign() * lots);
            // Both sides of a fill may be in one group: a limit that the first has reached stays reached.
            if (order.quoteGroup() != 0 && !usage(order).isAtLimit()) {
                groups.put(groupKey(order), usage(order).after(order.side(), lots, exposure));
            }
        }
    }

    private final Owners owners;
    private final LotExposure exposure;
    private final NavigableMap<Long, Deque<Entry>> bids = new TreeMap<>(Comparator.reverseOrder());
    private final NavigableMap<Long, Deque<Entry>> asks = new TreeMap<>();
    private final Map<Integer, List<Entry>> reducing = new TreeMap<>();
    private final Accounts accounts = new Accounts();
    private final AuctionLots executable = new AuctionLots();

    /** Without any order that depends on the sequence of fills, icebergs need not be matched portion by portion. */
    private boolean isSequenceRelevant;

    private long tradedLots;
    private long lastBidTicks;
    private long lastAskTicks;

    /** An empty book of an instrument whose lots have this exposure. */
    public PaperBook(Owners owners, LotExposure exposure) {
        this.owners = owners;
        this.exposure = exposure;
    }

    private static long groupKey(PaperOrder order) {
        return (long) order.accountId() << Integer.SIZE | order.quoteGroup();
    }

    /** Puts an order behind those of its price. */
    public void add(PaperOrder order) {
        add(order, 0);
    }

    /**
     * The same with the order's number. If both sides of a trade are in one quote group, the later order counts first towards its limits;
     * without numbers, the bid does.
     */
    public void add(PaperOrder order, long orderId) {
        Entry entry = new Entry(order, orderId);
        levels(order.side())
                .computeIfAbsent(order.limitTicks(), unused -> new ArrayDeque<>())
                .add(entry);
        if (order.reduceOnly()) {
            reducing.computeIfAbsent(order.accountId(), unused -> new ArrayList<>())
                    .add(entry);
        }
        isSequenceRelevant |= order.reduceOnly() || order.avoidsSelfTrade() || order.quoteGroup() != 0;
    }

    private NavigableMap<Long, Deque<Entry>> levels(Side side) {
        return side == Side.BUY ? bids : asks;
    }

    /**
     * The auction of these orders: the rule of {@link AuctionPrice} applied to the executable lots. Where that rule has several equally
     * good prices, one that would leave a limit order unfilled on its better side is not taken.
     *
     * @param referenceTicks next to which price it is where nothing else decides
     */
    public AuctionPrice auction(long referenceTicks) {
        while (isCrossed()) {
            match(first(bids), first(asks));
        }
        if (tradedLots == 0) {
            return AuctionPrice.NONE;
        }
        // The best limits that are left bound the price, even if a market order ahead of them would use their lots up.
        long lowestTicks = Math.max(lastAskTicks, addBestLimit(bids, Long.MIN_VALUE));
        long highestTicks = Math.min(lastBidTicks, addBestLimit(asks, Long.MAX_VALUE));
        long nearestTicks = Math.max(lowestTicks, Math.min(referenceTicks, highestTicks));
        executableLots(Side.BUY);
        executableLots(Side.SELL);
        AuctionPrice price = executable.price(nearestTicks);
        if (price.volumeLots() == tradedLots) {
            return price;
        }
        // The last orders to trade are market orders, whose worst prices exclude every limit.
        executable.addCandidate(nearestTicks);
        return executable.price(nearestTicks);
    }

    private boolean isCrossed() {
        Entry bid = first(bids);
        Entry ask = first(asks);
        return bid != null && ask != null && bid.order.limitTicks() >= ask.order.limitTicks();
    }

    /** The first order of a side that can still trade, or null; those before it are dropped. */
    private Entry first(NavigableMap<Long, Deque<Entry>> levels) {
        while (!levels.isEmpty()) {
            Deque<Entry> queue = levels.firstEntry().getValue();
            while (!queue.isEmpty() && accounts.executableLots(queue.getFirst()) == 0) {
                queue.removeFirst();
            }
            if (!queue.isEmpty()) {
                return queue.getFirst();
            }
            levels.pollFirstEntry();
        }
        return null;
    }

    private void match(Entry bid, Entry ask) {
        long lots = isSequenceRelevant
                ? Math.min(bid.shownLots, ask.shownLots)
                : Math.min(bid.remainingLots, ask.remainingLots);
        take(bid, lots);
        take(ask, lots);
        boolean isSelfTrade = bid.order.accountId() == ask.order.accountId();
        if (isSelfTrade && (bid.order.avoidsSelfTrade() || ask.order.avoidsSelfTrade())) {
            return;
        }
        tradedLots += lots;
        lastBidTicks = bid.order.limitTicks();
        lastAskTicks = ask.order.limitTicks();
        boolean isAskLater = ask.orderId > bid.orderId;
        fill(accounts, (isAskLater ? ask : bid).order, lots);
        fill(accounts, (isAskLater ? bid : ask).order, lots);
        cutToPosition(bid.order.accountId());
        cutToPosition(ask.order.accountId());
    }

    /** Takes lots off the first order of a side; an iceberg's next portion goes to the back of its price. */
    private void take(Entry entry, long lots) {
        entry.remainingLots -= lots;
        entry.shownLots -= lots;
        if (isSequenceRelevant && entry.shownLots == 0 && entry.remainingLots > 0) {
            entry.shownLots = Math.min(entry.order.displayLots(), entry.remainingLots);
            Deque<Entry> queue = levels(entry.order.side()).firstEntry().getValue();
            queue.addLast(queue.removeFirst());
        }
    }

    private void fill(Accounts state, PaperOrder order, long lots) {
        state.fill(order, lots);
        executable.add(order.side(), order.limitTicks(), lots, order.isMarket());
    }

    /** A cut lasts, even if a later fill enlarges the position again. */
    private void cutToPosition(int accountId) {
        for (Entry entry : reducing.getOrDefault(accountId, List.of())) {
            entry.remainingLots = accounts.executableLots(entry);
            entry.shownLots = Math.min(entry.shownLots, entry.remainingLots);
        }
    }

    /** Makes the best limit that is left on a side a candidate for the price, and returns it. */
    private long addBestLimit(NavigableMap<Long, Deque<Entry>> levels, long noneTicks) {
        OptionalLong best = levels.values().stream()
                .flatMap(Deque::stream)
                .filter(entry -> !entry.order.isMarket() && accounts.executableLots(entry) > 0)
                .mapToLong(entry -> entry.order.limitTicks())
                .findFirst();
        best.ifPresent(executable::addCandidate);
        return best.orElse(noneTicks);
    }

    /** The lots that are left on a side and would trade if each order were filled whole in its turn. */
    public long executableLots(Side side) {
        Accounts state = accounts.copy();
        long sumLots = 0;
        for (Deque<Entry> queue : levels(side).values()) {
            for (Entry entry : queue) {
                long lots = state.executableLots(entry);
                if (lots > 0) {
                    fill(state, entry.order, lots);
                    sumLots += lots;
                }
            }
        }
        return sumLots;
    }
}
