package org.calx.model.internal;

/** What the exchange promises about an order that is sent again with its client order id. */
public final class Resends {
    /** For this long after an order was accepted, a copy of it cannot trade too: 15 minutes. */
    public static final long WINDOW_NS = 15 * 60 * 1_000_000_000L;

    private Resends() {}
}
