package org.calx.grid.internal.state;

/** What a provider has delivered to unrelated buyers, as settlement has measured it. */
public final class ProviderRecord {
    /** Paid GPU-seconds or core-seconds. */
    public long deliveredUnitS;

    /** Those that were sold and not delivered. */
    public long lostUnitS;

    public int upheldDisputes;
}
