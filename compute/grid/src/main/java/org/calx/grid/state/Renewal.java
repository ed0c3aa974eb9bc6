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
    /** Whether its last try found a node silent or failed, which may be back by the time that the lease is ended. */
    public boolean wasNodeDown;

    /** Whether its last try failed for a reason that other machines could remove. Internal: not a supported API. */
    public boolean lacksPlace;

    /** When to try again. */
    public transient long retryS;

    /** When its price was last raised; 0 if never. */
    public long fixedS;

    /** The price up to which its buyer accepts rises. */
    public long acceptedPriceMicros;

    /** The rise of which its buyer has had notice; null if there is none. */
    public Rise rise;

    /** A higher price of a unit-hour, for renewals from a time on. */
    public record Rise(long priceMicros, long fromS) {}

    /** Sets a new price, and lets the next renewal be tried at once. */
    public void reprice(long newMicros, long nowS) {
        priceMicros = newMicros;
        fixedS = nowS;
        rise = null;
        problem = null;
        retryS = 0;
    }
}
