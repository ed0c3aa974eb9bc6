package org.calx.grid.state;

/** How a lease is extended while it has a job. */
public final class Renewal {
    /** The most that the whole lease may be worth. */
    public long budgetMicros;

    /** The price of renewed hours, which the provider cannot raise on a running job. */
    public long priceMicros;

    /** Why the last try failed; null if it did not. */
    public String problem;

    /** The end at which its last try found its GPUs sold; 0 if it did not. */
    public long soldS;

    /** When to try again. */
    public transient long retryS;
}
