package org.calx.gateway.history;

import java.util.Optional;
import org.calx.service.method.Field;

/** A page of one kind of history. A filter that the subject does not have is ignored. */
public record HistoryQuery(
        @Field("What to read. Orders, rejects, transactions and payments need the private method.")
        Subject subject,

        @Field(value = "Only this instrument, which may have expired.", max = 64)
        Optional<String> instrumentName,

        @Field(value = "A settlement currency or a product's code; for fixings the index.", max = 64)
        Optional<String> currency,

        @Field(value = "Only instruments of this kind.", max = 64)
        Optional<String> kind,

        @Field(
                value = "For settlements their type; for transactions a word as in `private/get_transaction_log`;"
                        + " for orders `client_order_id=ID` or `label=LABEL`, which finds the newest.",
                max = 128)
        Optional<String> query,

        @Field("Only this order, working or closed, or its trades.")
        Optional<Long> orderId,

        @Field(value = "Whether orders without a fill count.", byDefault = "true")
        boolean includeUnfilled,

        @Field(value = "The earliest time.", unit = "ms") Optional<Long> startTimestamp,
        @Field(value = "The latest time.", unit = "ms") Optional<Long> endTimestamp,
        @Field("The first `trade_seq`.") Optional<Long> startSeq,
        @Field("The last `trade_seq`.") Optional<Long> endSeq,
        @Field("The first `trade_id`.") Optional<Long> startId,
        @Field("The last `trade_id`.") Optional<Long> endId,

        @Field(
                value = "The width of candles, which must divide a day.",
                unit = "minutes",
                min = 1,
                max = 1_440,
                byDefault = "1")
        int resolution,

        @Field(value = "Whether the oldest row comes first.", byDefault = "false")
        boolean oldestFirst,

        @Field(value = "Max rows.", min = 1, max = MAX_ROWS, byDefault = "100")
        int count,

        @Field(value = "Rows to skip. A continuation is faster.", min = 0, byDefault = "0")
        long offset,

        @Field(value = "From the previous page.", max = 128) Optional<String> continuation,

        @Field(value = "The answer includes all that happened up to this event.", min = 0, byDefault = "0")
        long afterEvent) {

    /** The service's name. */
    public static final String SERVICE = "records";

    /** The method for the market's history. */
    public static final String PUBLIC_METHOD = "public/records.get_history";

    /** The method for the history of the caller's account. */
    public static final String PRIVATE_METHOD = "private/records.get_history";

    /** Max rows of a page. */
    public static final int MAX_ROWS = 5_000;

    /** The kinds of history. Trades and settlements are the market's in the public method, and the account's in the private one. */
    public enum Subject {
        TRADES,
        SETTLEMENTS,
        CANDLES,
        FIXINGS,
        INSTRUMENTS,
        ORDERS,
        REJECTS,
        TRANSACTIONS,
        DEPOSITS,
        WITHDRAWALS,
        TRANSFERS
    }
}
