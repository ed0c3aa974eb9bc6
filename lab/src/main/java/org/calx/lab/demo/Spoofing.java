package org.calx.lab.demo;

/** Where the {@link Spoofer} of a {@link FlowTrial} places the orders that it means to cancel. */
public enum Spoofing {
    /** There is no such program. */
    ABSENT,
    /** The control: it makes the same trades and places nothing. */
    NOWHERE,
    /** At the best price, and cancelled before anybody can fill them. */
    FLASHED,
    /** A tick behind the best price, where only a sweep fills them. */
    BEHIND_BEST,
    /** At the best price, where some fill, so the program also makes a market. */
    AT_BEST
}
