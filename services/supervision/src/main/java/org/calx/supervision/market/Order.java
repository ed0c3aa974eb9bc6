package org.calx.supervision.market;

import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.supervision.market.internal.StateTransfer;

/** An order that is entering, waiting or resting. Only {@link Market} changes it. */
public final class Order {
    public final long id;
    public final int accountId;
    public final int groupId;
    public final Book book;
    public final Side side;
    public final TimeInForce timeInForce;
    public final long enteredNs;
    public long priceTicks;
    public long quantityLots;
    public long remainingLots;
    /** When it last took its place in the queue. */
    public long restedNs;
    /** What others see of it; 0 outside the book. */
    public long shownLots;
    /** What it showed when it took its place. */
    public long firstShownLots;

    public boolean resting;
    long displayLots;
    boolean isQuote;

    Order(long id, int accountId, int groupId, Book book, Side side, TimeInForce timeInForce, long enteredNs) {
        this.id = id;
        this.accountId = accountId;
        this.groupId = groupId;
        this.book = book;
        this.side = side;
        this.timeInForce = timeInForce;
        this.enteredNs = enteredNs;
    }

    /** Whether a mass quote has set it. */
    public boolean isQuote() {
        return isQuote;
    }

    static Order transfer(StateTransfer state, Order order) {
        return state.shared(Order.class, order, known -> {
            Order from = known == null ? new Order(0, 0, 0, null, null, null, 0) : known;
            Order to = new Order(
                    state.of(from.id),
                    state.of(from.accountId),
                    state.of(from.groupId),
                    Book.transfer(state, from.book),
                    state.of(Side.class, from.side),
                    state.of(TimeInForce.class, from.timeInForce),
                    state.of(from.enteredNs));
            to.priceTicks = state.of(from.priceTicks);
            to.quantityLots = state.of(from.quantityLots);
            to.remainingLots = state.of(from.remainingLots);
            to.restedNs = state.of(from.restedNs);
            to.shownLots = state.of(from.shownLots);
            to.firstShownLots = state.of(from.firstShownLots);
            to.resting = state.of(from.resting);
            to.isQuote = state.of(from.isQuote);
            to.displayLots = state.of(from.displayLots);
            return to;
        });
    }
}
