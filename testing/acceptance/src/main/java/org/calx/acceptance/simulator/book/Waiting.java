package org.calx.acceptance.simulator.book;

/** Orders that wait for a price, as {@link org.calx.core.book.TriggerBook} keeps them. */
interface Waiting {
    /** Lets an order wait for a price. */
    void add(int slot, long triggerTicks);

    /** Takes it out. */
    void remove(int slot, long triggerTicks);

    /** The next one that prices so far down and up trigger, or {@link org.calx.core.book.Orders#NONE}. */
    int reached(long lowestTicks, long highestTicks);
}
