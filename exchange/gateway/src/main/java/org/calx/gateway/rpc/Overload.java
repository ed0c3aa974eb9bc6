package org.calx.gateway.rpc;

import java.util.Set;
import org.calx.api.client.ExchangeClient;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.loop.ExchangeLoop;
import org.calx.gateway.rate.Callers;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rate.TokenBucket;

/**
 * Sheds load by priority when the exchange or the gateway falls behind. The two queues stay first in, first out, so that a cancel never
 * overtakes its order; instead, their last places are kept for quotes and then for cancels alone.
 */
record Overload(ExchangeClient client, ExchangeLoop loop, Callers<TokenBucket> throttledAccounts) {
    private static final int ORDERS_PERCENT = 50;
    private static final int QUOTES_PERCENT = 75;
    private static final String MASS_QUOTE = "private/mass_quote";

    /** What adds risk unless it is reduce-only. Other protocols admit a reduce-only order as {@code private/close_position}. */
    private static final Set<String> THROTTLED =
            Set.of("private/buy", "private/sell", "private/edit", "private/edit_by_label", MASS_QUOTE);

    /** What a throttle leaves to each account, so that the one that has caused it does not lock out the others. */
    private static final Rate THROTTLED_RATE = new Rate(1, 1);

    /** The binary port has room for 64 characters. */
    private static final String BEHIND = "records are behind; slow down, cancel or send reduce-only orders";

    Overload(ExchangeClient client, ExchangeLoop loop) {
        this(client, loop, new Callers<>(() -> new TokenBucket(THROTTLED_RATE, Environment::nanoTime)));
    }

    /** Whether new orders are being rejected. */
    boolean isOverloaded() {
        return Math.max(commandsPercent(), loopPercent()) >= ORDERS_PERCENT;
    }

    /** See {@link Dispatcher#shouldWait}. In an overload nobody waits, so that cancels are read at once. */
    boolean shouldWait(boolean isConnectionFull) {
        return (isConnectionFull || isFilling()) && !isOverloaded() && (loop.isCold() || loop.isCatchingUp());
    }

    /** See {@link Dispatcher#shouldWaitAfterPause}. */
    boolean shouldWaitAfterPause() {
        return loop.isCatchingUp() && isFilling() && !isOverloaded();
    }

    /** What waits for the loop counts too, since it may be orders. */
    private boolean isFilling() {
        return 100 * (client.unanswered() + loop.waiting()) / ExchangeClient.MAX_UNANSWERED >= ORDERS_PERCENT / 2;
    }

    /** @throws RpcException if the request must give way; it then has no effect */
    void admit(Method method) {
        if (method.weight() == Method.Weight.CANCEL || method.handler() instanceof ForwardedMethod) {
            return;
        }
        int maxPercent = method.name().equals(MASS_QUOTE) ? QUOTES_PERCENT : ORDERS_PERCENT;
        if (loopPercent() >= maxPercent) {
            throw new RpcException(ErrorCode.BUSY, "the gateway is overloaded; cancels are still accepted");
        }
        if (method.weight() == Method.Weight.ORDER && commandsPercent() >= maxPercent) {
            throw new RpcException(ErrorCode.QUEUE_FULL, "the exchange is overloaded; cancels are still accepted");
        }
    }

    /** @throws RpcException if a service is behind and the request must give way; it then has no effect */
    void throttle(Method method, Params params, Identity identity) {
        if (!loop.isThrottled() || !THROTTLED.contains(method.name()) || isReducing(method, params)) {
            return;
        }
        // One mass quote can be 200 orders.
        if (method.name().equals(MASS_QUOTE)
                || !throttledAccounts.of(Integer.toString(identity.accountId())).take()) {
            throw new RpcException(ErrorCode.QUEUE_FULL, BEHIND);
        }
    }

    /** Only a new order is bound by the flag. */
    private static boolean isReducing(Method method, Params params) {
        return ("private/buy".equals(method.name()) || "private/sell".equals(method.name()))
                && QualifierParameters.isReduceOnly(params);
    }

    private int commandsPercent() {
        return 100 * client.unanswered() / ExchangeClient.MAX_UNANSWERED;
    }

    private int loopPercent() {
        return 100 * loop.waiting() / ExchangeLoop.MAX_TASKS;
    }
}
