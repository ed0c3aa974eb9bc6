package org.calx.finance.delivery;

import org.calx.finance.state.Document;

/** What the event stream has said about a delivery, under the exchange's id. Its account is the seller, and its counterparty the buyer. */
public final class Delivery extends Document {
    public int instrumentId;
    public int productId;
    public long gpus;
    public long priceMicros;
    public boolean running;
    public int meteredHours;
    public long deliveredGpuHours;

    /** Undelivered, and still curable. */
    public long shortGpuHours;

    /** Finally undelivered by the seller. */
    public long failedGpuHours;

    /** What the seller has been paid. */
    public long paidMicros;

    /** The part of that which went straight to investors. */
    public long assignedMicros;

    public long escrowMicros;

    /** At most this many certified GPUs replace the seller's bond. */
    public long certifiedGpus;

    @Override
    public boolean isOpen() {
        return running || escrowMicros > 0;
    }
}
