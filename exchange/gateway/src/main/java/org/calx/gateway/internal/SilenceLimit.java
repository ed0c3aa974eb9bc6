package org.calx.gateway.internal;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;

/** Makes a gateway unready while no events come, so that a load balancer avoids one that is cut off from the nodes. */
public final class SilenceLimit implements GatewayExtension {
    private final long maxSilenceNs;
    private final LongSupplier clockNs;
    private LongSupplier lastEvent;
    private long seenEvent;
    private volatile long heardNs;

    /** @param clockNs a monotonic clock */
    public SilenceLimit(Duration maxSilence, LongSupplier clockNs) {
        maxSilenceNs = maxSilence.toNanos();
        this.clockNs = clockNs;
        heardNs = clockNs.getAsLong();
    }

    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        lastEvent = context.client()::lastEventSequence;
    }

    @Override
    public void tick() {
        long event = lastEvent.getAsLong();
        if (event != seenEvent) {
            seenEvent = event;
            heardNs = clockNs.getAsLong();
        }
    }

    @Override
    public boolean allowsReady() {
        return clockNs.getAsLong() - heardNs <= maxSilenceNs;
    }
}
