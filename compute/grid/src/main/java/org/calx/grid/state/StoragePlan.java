package org.calx.grid.state;

import org.calx.annotation.Internal;
import org.jspecify.annotations.NullMarked;

/** What an account has accepted for storage above its free quota, and has used of that. It is stored in its account's document. */
@Internal
@NullMarked
public final class StoragePlan {
    public static final long GB_BYTES = 1_000_000_000;

    /** The cap, above the free quota. */
    public long maxGb;
    /** For a GB and 730 hours. */
    public long priceMicros;
    /** The rate of VAT that the price includes. */
    public long taxBps;
    /** When the stored bytes were last counted. */
    public long meteredS;
    /** Where the last charge has ended. */
    public long billedS;
    /** The GB-seconds since then. */
    public long unbilledGbS;
    /** Whether the last charge is waiting for cash or allowance. */
    public boolean isUnpaid;
}
