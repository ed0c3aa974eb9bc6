package org.calx.convert;

import java.util.List;

/** The FIX messages. Of each kind the first is written, as FIX 4.4; all are read in any version. */
final class FixLayouts {
    private static final String HEADER = """
            + 49 {sender}
            + 56 {receiver}
            """;

    private static final String TRADE_REPORT = """
            + 571 {reference}
            < 487 0
            < 856 0
            ^ 570 N
            + 55 {instrument}
            ? 48@22 4 {isin:isin}
            + 32 {quantity}
            + 31 {price}
            + 75 {trade_date}
            ? 30 {market}
            + 60 {trade_time}
            ? 64 {value_date}
            ^ 552 1
            + 54 {side}
            + 37 {order_id|NONE}
            ? 11 {client_order_id}
            ? 1 {account}
            ? 15 {currency}
            ? 12@13 3 {commission}
            < 479 {currency}
            ? 118 {amount}
            ? 58 {text}
            """;

    private static final String FILL = """
            ! 150 F
            | 150 1
            | 150 2
            + 17 {reference}
            + 37 {order_id|NONE}
            ? 11 {client_order_id}
            ? 1 {account}
            + 55 {instrument}
            ? 48@22 4 {isin:isin}
            + 54 {side}
            + 32 {quantity}
            + 31 {price}
            ? 30 {market}
            ? 15 {currency}
            ? 75 {trade_date}
            ? 60 {trade_time}
            ? 64 {value_date}
            ? 12@13 3 {commission}
            ? 479 {currency}
            ? 118 {amount}
            ? 58 {text}
            """;

    /** Each allocation is a trade of its account at the average price. */
    private static final String ALLOCATION = """
            + 71 0
            + 70 {message_id}
            ? 467 {reference}
            ? 37 {order_id|NONE}
            ? 11 {client_order_id}
            + 54 {side}
            + 55 {instrument}
            + 153 {price}
            | 366 {price}
            | 6 {price}
            ? 15 {currency}
            + 75 {trade_date}
            ? 60 {trade_time}
            ? 64 {value_date}
            ~ 73
            ~ 78
            + 79 {account}
            + 80 {quantity}
            ? 12@13 3 {commission}
            ? 154 {amount}
            """;

    /** Side (54) is that of party A, in Currency (15). */
    private static final String CURRENCY_DEAL = """
            ! 167 FOR
            | 167 FXSPOT
            | 167 FXFWD
            ! 150 F
            ! 54 %1$s
            + 17 {reference}
            + 37 {order_id|NONE}
            ? 11 {client_order_id}
            ? 1 {account}
            ^ 39 2
            + 55 {unit_currency}/{quoted_currency}
            + 15 {%2$s_currency}
            + 32 {%2$s_amount}
            + 31 {rate}
            ~ 151 0
            ~ 14 {%2$s_amount}
            ~ 6 {rate}
            + 120 {%3$s_currency}
            + 119 {%3$s_amount}
            + 64 {value_date}
            ^ 75 {trade_date}
            ? 60 {trade_time}
            ? 58 {text}
            """;

    private static final String CANCEL = """
            + 11 {client_order_id}
            ? 1 {account}
            + 55 {instrument}
            + 54 {side}
            + 60 {trade_time}
            ? 38 {quantity}
            ? 58 {text}
            """;

    private static final String ORDER = CANCEL + """
            + 40 {order_type}
            ? 44 {price}
            ? 15 {currency}
            ? 59 {time_in_force}
            ? 100 {market}
            """;

    private static final String ORIGINAL = """
            + 41 {original_client_order_id}
            ? 37 {order_id}
            """;

    static final List<Layout> ALL = List.of(
            layout(Kind.CURRENCY_DEAL, "8", CURRENCY_DEAL.formatted("1", "buy", "sell")),
            layout(Kind.CURRENCY_DEAL, "8", CURRENCY_DEAL.formatted("2", "sell", "buy")),
            layout(Kind.TRADE, "AE", TRADE_REPORT),
            layout(Kind.TRADE, "8", FILL),
            layout(Kind.TRADE, "J", ALLOCATION),
            layout(Kind.ORDER, "D", ORDER),
            layout(Kind.REPLACE, "G", ORIGINAL + ORDER),
            layout(Kind.CANCEL, "F", ORIGINAL + CANCEL));

    private FixLayouts() {}

    private static Layout layout(Kind kind, String type, String table) {
        return new Layout(FixSyntax.INSTANCE, kind, "fix-" + type, "", HEADER + table);
    }
}
