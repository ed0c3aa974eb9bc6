package org.calx.gateway.rpc;

import java.util.concurrent.TimeUnit;
import org.calx.api.client.ExchangeClient;

/** Refuses private calls while the gateway's commands wait and no event comes, so that callers go to another gateway at once. */
final class LeaderWatch {
    /** Longer than the election of a leader, through which commands wait. */
    private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(8);

    /** A longer time between two ticks is the gateway's own pause, and says nothing about the exchange. */
    private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long NOT_LOST = -1;

    private final ExchangeClient client;
    private long seenEvent;
    private long tickNs;
    private long silenceNs;
    private volatile long lostAtEvent = NOT_LOST;

    LeaderWatch(ExchangeClient client) {
        this.client = client;
    }

    /** Only for the exchange loop's thread. */
    void tick(long nowNs) {
        long event = client.lastEventSequence();
        boolean isSilent = event == seenEvent && client.unanswered() > 0;
        silenceNs = isSilent ? silenceNs + Math.clamp(nowNs - tickNs, 0, MAX_STEP_NS) : 0;
        seenEvent = event;
        tickNs = nowNs;
        if (silenceNs >= MAX_SILENCE_NS) {
            lostAtEvent = event;
        }
    }

    /**
     * Lets pass public methods and the console, which shows operators what is down.
     *
     * @throws RpcException if the gateway has no leader
     */
    void admit(Method method) {
        if (lostAtEvent == client.lastEventSequence() && method.access().isPrivate()) {
            throw refusal(method);
        }
    }

    /** Earlier releases' agents take any other error of a service's method as final, and stay with the gateway. */
    static RpcException refusal(Method method) {
        return new RpcException(
                method.handler() instanceof ForwardedMethod ? ErrorCode.SERVICE_UNAVAILABLE : ErrorCode.UNAVAILABLE,
                "this gateway cannot reach the exchange's leader; the call had no effect, try again or use another gateway");
    }
}
