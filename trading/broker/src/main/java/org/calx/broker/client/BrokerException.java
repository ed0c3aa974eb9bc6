package org.calx.broker.client;

/** A rejected request. */
public final class BrokerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why a request was rejected. */
    public enum Reason {
        INVALID_REQUEST,
        UNKNOWN_CLIENT,
        UNKNOWN_INSTRUMENT,
        UNKNOWN_STRATEGY,
        UNKNOWN_ORDER,
        DUPLICATE_ID,
        ORDER_CLOSED,
        NO_PRICE,
        ORDER_SIZE_LIMIT,
        PRICE_LIMIT,
        POSITION_LIMIT,
        OPEN_ORDER_LIMIT,
        INSUFFICIENT_CREDIT,
        ACCOUNT_FROZEN,
        /** The request was not looked at, so it says nothing of an earlier one with the same id. */
        RATE_LIMIT,
        /** The broker is overloaded or stopping, and did not take the request. */
        UNAVAILABLE
    }

    private final Reason reason;

    public BrokerException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
