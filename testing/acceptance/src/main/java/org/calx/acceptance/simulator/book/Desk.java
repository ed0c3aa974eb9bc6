package org.calx.acceptance.simulator.book;

import java.util.Arrays;
import org.calx.acceptance.simulator.Defect;
import org.calx.core.book.BookListener;
import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.model.AuctionPrice;

/**
 * Runs a book as the core does: icebergs show their next portion, trades trigger what waits for them, a call collects orders and ends at
 * one price. It notes in numbers whatever the book says, so that two desks can be compared.
 */
final class Desk implements BookListener {
    /** Largest number of an order in a stream. */
    static final int MOST_NUMBER = 1_000_000;

    /** Largest price, up or down, and largest quantity. */
    static final long MOST_TICKS = 1_000_000_000_000L;

    private static final int CAPACITY = 4096;
    private static final int ACCOUNTS = 8;
    private static final int INSTRUMENT = 1;
    private static final int STOPS = 0;
    private static final int PROFITS = 1;
    private static final int IN_BOOK = -1;

    private final Pieces pieces;
    private final Orders orders = new Orders(CAPACITY, ACCOUNTS);
    private final OrderBook book;
    private final Waiting[] waiting;
    private final long[] ids;
    private final int[] places = new int[CAPACITY];
    private final long[] triggerTicks = new long[CAPACITY];
    private final long[] displayLots = new long[CAPACITY];
    private final long[] hiddenLots = new long[CAPACITY];
    private final long[] reached = new long[Reach.values().length];
    private final Notes notes = new Notes();
    private boolean isCall;
    private long lowestTicks;
    private long highestTicks;
    private int fills;
    private int stopAfterFills;

    /**
     * An empty book.
     *
     * @param mostNumber largest number of an order
     */
    Desk(Pieces pieces, int mostNumber) {
        this.pieces = pieces;
        book = pieces.book(orders, INSTRUMENT);
        waiting = new Waiting[] {pieces.waiting(orders, false), pieces.waiting(orders, true)};
        ids = new long[mostNumber + 1];
        Arrays.fill(ids, Orders.NONE);
    }

    /** Does what the command says, if it can be done, and then what that has triggered. */
    void carryOut(BookCommand command) {
        notes.clear();
        fills = 0;
        stopAfterFills = Integer.MAX_VALUE;
        lowestTicks = Long.MAX_VALUE;
        highestTicks = Long.MIN_VALUE;
        switch (command.kind()) {
            case LIMIT, ICEBERG, STOP, PROFIT -> enter(command);
            case TAKE -> take(command);
            case FILL_OR_KILL -> fillOrKill(command);
            case SHARE -> share(command);
            case CALL -> isCall = true;
            case UNCROSS -> uncross(command.priceTicks());
            default -> {
                int slot = orders.slotOf(ids[command.order()]);
                if (slot != Orders.NONE) {
                    change(slot, command);
                }
            }
        }
        triggerReached();
    }

    private void enter(BookCommand command) {
        if (ids[command.order()] != Orders.NONE) {
            return;
        }
        int account = command.order() % ACCOUNTS;
        int slot = orders.allocate(
                command.order(), account, INSTRUMENT, command.side(), command.priceTicks(), command.lots());
        if (slot == Orders.NONE) {
            return;
        }
        ids[command.order()] = orders.orderId(slot);
        displayLots[slot] = command.kind() == BookCommand.Kind.ICEBERG ? command.more() : 0;
        hiddenLots[slot] = 0;
        places[slot] = IN_BOOK;
        switch (command.kind()) {
            case STOP -> await(slot, STOPS, command.more());
            case PROFIT -> await(slot, PROFITS, command.more());
            case LIMIT -> trade(slot, command.lots(), Math.clamp(command.more(), 0, CAPACITY));
            default -> trade(slot, command.lots(), Integer.MAX_VALUE);
        }
    }

    private void await(int slot, int place, long ticks) {
        places[slot] = place;
        triggerTicks[slot] = ticks;
        waiting[place].add(slot, ticks);
    }

    private void trade(int slot, long lots, int mostFills) {
        long left = lots;
        if (!isCall) {
            left = book.match(orders.side(slot), orders.priceTicks(slot), lots, mostFills, this);
            if (left > 0 && crosses(orders.side(slot), orders.priceTicks(slot))) {
                reach(Reach.FILL_LIMITS);
                left = 0;
            }
        }
        if (left == 0) {
            orders.release(slot);
        } else {
            rest(slot, left);
        }
        notes.add(left);
    }

    private boolean crosses(int side, long priceTicks) {
        return side == BookSide.BID ? book.bestAskTicks() <= priceTicks : book.bestBidTicks() >= priceTicks;
    }

    /** Puts an order at the back of its price, of an iceberg no more than it shows. */
    private void rest(int slot, long lots) {
        long shownLots = displayLots[slot] > 0 ? Math.min(displayLots[slot], lots) : lots;
        hiddenLots[slot] = lots - shownLots;
        orders.amend(slot, orders.priceTicks(slot), shownLots);
        book.rest(slot);
    }

    private void take(BookCommand command) {
        if (!isCall) {
            stopAfterFills = Math.clamp(command.more(), 1, CAPACITY);
            notes.add(book.match(command.side(), command.priceTicks(), command.lots(), Integer.MAX_VALUE, this));
            if (fills == stopAfterFills) {
                reach(Reach.STOPPED_MATCHES);
            }
            stopAfterFills = Integer.MAX_VALUE;
        }
    }

    private void share(BookCommand command) {
        int opposite = BookSide.opposite(command.side());
        int first = book.firstAt(opposite, book.bestTicks(opposite));
        if (!isCall && first != Orders.NONE) {
            pieces.share(orders, book, command, orders.orderId(first), this);
            if (fills > 1) {
                reach(Reach.SHARED);
            }
        }
    }

    private void fillOrKill(BookCommand command) {
        if (isCall) {
            return;
        }
        int mostFills = Math.clamp(command.more(), 0, CAPACITY);
        long matchable = book.matchableLots(command.side(), command.priceTicks(), command.lots(), mostFills);
        notes.add(matchable);
        if (matchable == command.lots()) {
            reach(Reach.FILLED_WHOLE);
            require(
                    book.match(command.side(), command.priceTicks(), command.lots(), Integer.MAX_VALUE, this) == 0,
                    "what can be filled whole is filled whole");
        } else {
            reach(Reach.NOT_FILLABLE);
        }
    }

    private void change(int slot, BookCommand command) {
        long lots = orders.remainingLots(slot) + hiddenLots[slot];
        if (command.kind() == BookCommand.Kind.REDUCE) {
            if (places[slot] == IN_BOOK && command.lots() < lots) {
                reach(Reach.REDUCED);
                long fromHidden = Math.min(hiddenLots[slot], lots - command.lots());
                hiddenLots[slot] -= fromHidden;
                book.reduce(slot, command.lots() - hiddenLots[slot]);
            }
            return;
        }
        takeOut(slot);
        if (command.kind() == BookCommand.Kind.CANCEL) {
            reach(Reach.CANCELLED);
            orders.release(slot);
            return;
        }
        reach(Reach.MOVED);
        orders.amend(slot, command.priceTicks(), command.lots());
        if (places[slot] == IN_BOOK) {
            trade(slot, command.lots(), Integer.MAX_VALUE);
        } else {
            waiting[places[slot]].add(slot, triggerTicks[slot]);
        }
    }

    private void takeOut(int slot) {
        if (places[slot] == IN_BOOK) {
            book.cancel(slot);
            hiddenLots[slot] = 0;
        } else {
            waiting[places[slot]].remove(slot, triggerTicks[slot]);
        }
    }

    /** The nearest first, and so on with what their own trades reach. */
    private void triggerReached() {
        for (int slot = nextReached(); slot != Orders.NONE; slot = nextReached()) {
            reach(places[slot] == STOPS ? Reach.STOPS_TRIGGERED : Reach.PROFITS_TRIGGERED);
            notes.add(orders.orderId(slot));
            waiting[places[slot]].remove(slot, triggerTicks[slot]);
            places[slot] = IN_BOOK;
            trade(slot, orders.remainingLots(slot), Integer.MAX_VALUE);
        }
    }

    private int nextReached() {
        if (lowestTicks > highestTicks) {
            return Orders.NONE;
        }
        int stop = waiting[STOPS].reached(lowestTicks, highestTicks);
        return stop == Orders.NONE ? waiting[PROFITS].reached(lowestTicks, highestTicks) : stop;
    }

    private void uncross(long referenceTicks) {
        if (!isCall) {
            return;
        }
        isCall = false;
        AuctionPrice price = pieces.callPrice(book, this::lotsAt, referenceTicks);
        notes.add(price.priceTicks());
        notes.add(price.volumeLots());
        notes.add(price.surplusLots());
        reach(Reach.AUCTIONS);
        long left = price.volumeLots();
        while (left > 0) {
            int bid = book.firstAt(BookSide.BID, book.bestBidTicks());
            int ask = book.firstAt(BookSide.ASK, book.bestAskTicks());
            require(bid != Orders.NONE && ask != Orders.NONE, "an auction trades its volume");
            boolean isBidLater = orders.orderId(bid) > orders.orderId(ask);
            left -= uncross(isBidLater ? bid : ask, isBidLater ? ask : bid, price.priceTicks());
            reach(Reach.AUCTION_TRADES);
        }
        require(!book.isCrossed(), "after an auction nobody meets anybody");
        if (price.volumeLots() > 0) {
            lowestTicks = price.priceTicks();
            highestTicks = price.priceTicks();
        }
    }

    /** The later of two orders comes in to meet the other one, and keeps its place with what is left of a portion. */
    private long uncross(int aggressor, int resting, long priceTicks) {
        long shownLots = orders.remainingLots(aggressor);
        long lots = Math.min(shownLots, orders.remainingLots(resting));
        if (lots < shownLots) {
            book.reduce(aggressor, shownLots - lots);
        } else {
            book.cancel(aggressor);
        }
        require(
                book.match(orders.side(aggressor), priceTicks, lots, 1, this) == 0,
                "an auction's price is inside the limits of those who trade");
        if (lots == shownLots) {
            leave(aggressor);
        }
        return lots;
    }

    private long lotsAt(int side, long priceTicks) {
        long lots = 0;
        for (int slot = book.firstAt(side, priceTicks); slot != Orders.NONE; slot = book.nextInQueue(slot)) {
            lots += orders.remainingLots(slot) + hiddenLots[slot];
        }
        return lots;
    }

    @Override
    public boolean onFill(int slot, long orderId, int accountId, long priceTicks, long lots, long remainingLots) {
        reach(Reach.FILLS);
        notes.add(orderId);
        notes.add(accountId);
        notes.add(priceTicks);
        notes.add(lots);
        notes.add(remainingLots);
        lowestTicks = Math.min(lowestTicks, priceTicks);
        highestTicks = Math.max(highestTicks, priceTicks);
        if (remainingLots == 0) {
            leave(slot);
        }
        return ++fills != stopAfterFills;
    }

    /** What was shown of an order is filled. */
    private void leave(int slot) {
        if (hiddenLots[slot] > 0) {
            reach(Reach.PORTIONS_SHOWN);
            rest(slot, hiddenLots[slot]);
        } else {
            orders.release(slot);
        }
    }

    private void reach(Reach what) {
        reached[what.ordinal()]++;
    }

    private static void require(boolean isSo, String promise) {
        if (!isSo) {
            throw new Defect("broken: " + promise);
        }
    }

    /** How often each thing happened. */
    long[] reached() {
        return reached;
    }

    /** What the last command made the book say. */
    Notes notes() {
        return notes;
    }

    boolean isCall() {
        return isCall;
    }

    /** Orders in the book and waiting. */
    int orderCount() {
        return orders.size();
    }

    /** Number of a live order, picked by any number from 0 on; there must be one. */
    int numberOfLive(int pick) {
        int slot = orders.nextLive(pick % CAPACITY);
        return (int) Orders.sequenceOf(orders.orderId(slot == Orders.NONE ? orders.nextLive(0) : slot));
    }

    /** Of all that can be seen: levels with their totals, orders in their queues, and what waits for which price. */
    long digest() {
        long digest = BookDigest.of(book, orders);
        for (int slot = orders.nextLive(0); slot != Orders.NONE; slot = orders.nextLive(slot + 1)) {
            digest = BookDigest.with(digest, orders.orderId(slot));
            digest = BookDigest.with(digest, places[slot] == IN_BOOK ? hiddenLots[slot] : triggerTicks[slot]);
        }
        return digest;
    }
}
