package org.calx.fix.business;

import org.calx.fix.message.Rejection;

/** FIX's reason codes for rejections. Only values that FIX 4.4 and 5.0 SP2 share are used; the Text has the exact reason. */
final class Codes {
    static final int UNKNOWN_ORDER = 5;
    static final int OTHER = 99;

    private Codes() {}

    /** OrdRejReason (103). */
    static int orderReject(Rejection rejection) {
        return switch (rejection.name()) {
            case "UNKNOWN_INSTRUMENT" -> 1;
            case "MARKET_CLOSED", "MARKET_HALTED", "INSTRUMENT_HALTED", "INSTRUMENT_NOT_TRADING" -> 2;
            case "INSUFFICIENT_MARGIN",
                    "INSUFFICIENT_CASH",
                    "POSITION_LIMIT",
                    "ORDER_VALUE_LIMIT",
                    "ACCOUNT_ORDER_LIMIT",
                    "LEVERAGE_LIMIT",
                    "EXPOSURE_LIMIT",
                    "IN_DEFAULT",
                    "FLOATING_LOSS",
                    "DRAWDOWN",
                    "TOO_MANY_ORDERS" -> 3;
            case "INSTRUMENT_EXPIRED", "DATE_PASSED" -> 4;
            case "UNKNOWN_ORDER" -> UNKNOWN_ORDER;
            case "DUPLICATE_CLIENT_ORDER_ID" -> 6;
            case Requests.NOT_EXECUTED, "DEADLINE_PASSED" -> 8;
            case "NOT_IMPLEMENTED", "TIME_IN_FORCE_NOT_ALLOWED" -> 11;
            case "QUANTITY_NOT_POSITIVE", "QUANTITY_TOO_LARGE" -> 13;
            case "UNKNOWN_ACCOUNT" -> 15;
            default -> OTHER;
        };
    }

    /** QuoteRejectReason (300) and QuoteRequestRejectReason (658), whose first values agree. */
    static int quoteReject(Rejection rejection) {
        int code = orderReject(rejection);
        return code <= 4 ? code : OTHER;
    }

    /** BusinessRejectReason (380). */
    static int businessReject(Rejection rejection) {
        return switch (rejection.name()) {
            case "UNKNOWN_INSTRUMENT" -> 2;
            case "FORBIDDEN", "UNAUTHORIZED" -> 6;
            default -> 0;
        };
    }
}
