package org.calx.supervision.market;

import org.calx.model.Side;
import org.calx.model.TimeInForce;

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

    Order(long id, int accountId, int groupId, Book book, Side side, TimeInForce timeInForce, long enteredNs) {
        this.id = id;
        this.accountId = accountId;
        this.groupId = groupId;
        this.book = book;
        this.side = side;
        this.timeInForce = timeInForce;
        this.enteredNs = enteredNs;
    }
}
