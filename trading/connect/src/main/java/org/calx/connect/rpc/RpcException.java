package org.calx.connect.rpc;

import java.util.Set;
import java.util.concurrent.CompletionException;
import tools.jackson.databind.JsonNode;

/** A request that was refused, or that has no answer because its connection is lost. */
public final class RpcException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final int LOST = Integer.MIN_VALUE;
    private static final int TOO_MANY_REQUESTS = 10_028;
    private static final int TOO_MANY_SUBSCRIPTIONS = 20_102;
    /** {@code order_not_found}, {@code already_closed} and {@code not_open_order}. */
    private static final Set<Integer> ORDER_GONE = Set.of(10_004, 10_010, 11_044);

    /** {@code retry}, {@code matching_engine_queue_full}, {@code system_maintenance}, {@code temporarily_unavailable} and {@code timed_out}. */
    private static final Set<Integer> TEMPORARY = Set.of(10_040, 10_047, 11_051, 13_028, 13_888);

    private final int code;
    private final String text;

    private RpcException(String message, int code) {
        this(message, code, message);
    }

    private RpcException(String message, int code, String text) {
        super(message);
        this.code = code;
        this.text = text;
    }

    /** @param error the {@code error} object of the answer */
    public static RpcException refused(String method, JsonNode error) {
        JsonNode data = error.path("data");
        String detail = data.path("text").asString(data.path("reason").asString(""));
        return new RpcException(
                method + ": " + error,
                error.path("code").asInt(0),
                error.path("message").asString("") + (detail.isEmpty() ? "" : ": " + detail));
    }

    public static RpcException lost(String method) {
        return new RpcException(method + ": the connection is lost", LOST);
    }

    /** Unwraps the failure of a request's future; any other failure counts as a rejection without a code. */
    public static RpcException of(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        return cause instanceof RpcException rpc ? rpc : new RpcException(String.valueOf(cause.getMessage()), 0);
    }

    /** The venue's name and explanation of the error, without JSON. */
    public String text() {
        return text;
    }

    /** The venue's error code. */
    public int code() {
        return code;
    }

    /** Whether nobody knows what became of the request. */
    public boolean isLost() {
        return code == LOST;
    }

    /** Returns whether the venue is only busy or unavailable for now. */
    public boolean isTemporary() {
        return isOverRate() || TEMPORARY.contains(code);
    }

    public boolean isOverRate() {
        return code == TOO_MANY_REQUESTS;
    }

    public boolean isOverChannelLimit() {
        return code == TOO_MANY_SUBSCRIPTIONS;
    }

    public boolean isOrderGone() {
        return ORDER_GONE.contains(code);
    }
}
