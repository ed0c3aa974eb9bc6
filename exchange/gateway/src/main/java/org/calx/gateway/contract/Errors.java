package org.calx.gateway.contract;

import java.util.Arrays;
import java.util.stream.Stream;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RejectCode;
import org.calx.model.RejectReason;
import org.calx.service.method.ApiError;

/** The errors of the gateway and the reject reasons of the exchange, as methods declare them. */
final class Errors {
    static final ApiError[] NOT_FOUND = of(ErrorCode.NOT_FOUND);

    private static final ApiError[] PRE_TRADE = of(
            ErrorCode.NOT_IMPLEMENTED,
            ErrorCode.INVALID_AMOUNT,
            ErrorCode.AMOUNT_NOT_WHOLE,
            ErrorCode.INVALID_PRICE,
            ErrorCode.WRONG_TICK,
            RejectReason.DEADLINE_PASSED,
            RejectReason.MARKET_CLOSED,
            RejectReason.MARKET_HALTED,
            RejectReason.INSTRUMENT_HALTED,
            RejectReason.QUANTITY_NOT_POSITIVE,
            RejectReason.QUANTITY_TOO_LARGE,
            RejectReason.PRICE_OUT_OF_BAND,
            RejectReason.POST_ONLY_WOULD_TRADE,
            RejectReason.POSITION_LIMIT,
            RejectReason.INSUFFICIENT_MARGIN);

    static final ApiError[] NEW_ORDER = preTradeAnd(
            ErrorCode.NOT_FOUND,
            ErrorCode.HISTORY_UNAVAILABLE,
            RejectReason.INSTRUMENT_EXPIRED,
            RejectReason.KILL_SWITCH,
            RejectReason.TIME_IN_FORCE_NOT_ALLOWED,
            RejectReason.NO_OPPOSITE_ORDERS,
            RejectReason.DUPLICATE_CLIENT_ORDER_ID,
            RejectReason.TOO_MANY_ORDERS,
            RejectReason.NOTHING_TO_REDUCE,
            RejectReason.TODAY_LOTS_EXCEEDED,
            RejectReason.OLDER_LOTS_EXCEEDED,
            RejectReason.CLOSABLE_LOTS_EXCEEDED,
            RejectReason.NOT_LINKABLE,
            RejectReason.QUOTE_GROUP_FROZEN);

    static final ApiError[] AMENDMENT =
            preTradeAnd(ErrorCode.ORDER_NOT_FOUND, ErrorCode.NOT_OPEN_ORDER, RejectReason.QUANTITY_ALREADY_FILLED);

    private Errors() {}

    /** @param errors each an {@link ErrorCode} or a {@link RejectReason} */
    static ApiError[] of(Enum<?>... errors) {
        return Arrays.stream(errors).map(Errors::declare).toArray(ApiError[]::new);
    }

    private static ApiError[] preTradeAnd(Enum<?>... errors) {
        return Stream.concat(Arrays.stream(PRE_TRADE), Arrays.stream(of(errors)))
                .toArray(ApiError[]::new);
    }

    private static ApiError declare(Enum<?> error) {
        if (error instanceof RejectReason reason) {
            RejectCode reject = RejectCode.of(reason);
            return new ApiError(reject.code(), reject.symbol(), reason.text());
        }
        ErrorCode code = (ErrorCode) error;
        return new ApiError(code.code(), code.symbol(), code.meaning());
    }
}
