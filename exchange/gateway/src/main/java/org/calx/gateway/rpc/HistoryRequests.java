package org.calx.gateway.rpc;

import org.calx.gateway.history.HistoryQuery;
import org.calx.gateway.json.Json;
import org.calx.view.FixingHistory;
import org.calx.view.Resolution;
import tools.jackson.databind.node.ObjectNode;

/** The parameters of the history methods as those of a {@link HistoryQuery}, read by the same rules as for an answer from memory. */
final class HistoryRequests {
    private static final int MAX_TEXT = 64;

    private HistoryRequests() {}

    static ObjectNode trades(Params params, int defaultCount) {
        TradePage page = TradePage.of(params, defaultCount);
        return bound(paged("trades", page.page()), params, "start_seq", "end_seq", "start_id", "end_id");
    }

    static ObjectNode orders(Params params) {
        return paged("orders", Page.of(params, OrderQueryMethods.DEFAULT_ORDERS))
                .put("include_unfilled", params.flag("include_unfilled", false));
    }

    /** The newest order whose {@code order_id}, {@code client_order_id} or {@code label} is that parameter. */
    static ObjectNode ordersWith(String field, Params params) {
        if ("order_id".equals(field)) {
            return of("orders").put(field, params.orderId());
        }
        ObjectNode query = of("orders").put("query", field + "=" + params.textOr(field, ""));
        return byCurrency(query, params);
    }

    static ObjectNode transactions(Params params) {
        ObjectNode query = continued("transactions", Continuation.of(params, RecordMethods.DEFAULT_TRANSACTIONS));
        return bound(query, params, "start_timestamp", "end_timestamp")
                .put("currency", text(params, "currency", "any"))
                .put("query", text(params, "query", ""));
    }

    static ObjectNode settlements(Params params) {
        ObjectNode query = continued("settlements", Continuation.of(params, RecordMethods.DEFAULT_SETTLEMENTS));
        params.optionalWhole("search_start_timestamp").ifPresent(ms -> query.put("end_timestamp", ms));
        return query.put("query", RecordMethods.type(params));
    }

    static ObjectNode payments(String subject, Params params, RpcContext context) {
        return paged(subject, Page.of(params, PaymentMethods.DEFAULT_COUNT))
                .put(
                        "currency",
                        AccountMethods.settlement(params.text("currency"), context)
                                .name());
    }

    static ObjectNode candles(Params params) {
        String code = params.text("resolution");
        Resolution resolution = Resolution.of(code)
                .orElseThrow(() -> RpcException.invalid("resolution", "there is no resolution " + code));
        return bound(of("candles"), params, "end_timestamp")
                .put("start_timestamp", FilledCandles.readFromMs(params, resolution))
                .put("resolution", resolution == Resolution.DAY ? 1_440 : Integer.parseInt(resolution.code()))
                .put("count", HistoryQuery.MAX_ROWS);
    }

    static ObjectNode fixings(Params params, RpcContext context) {
        return of("fixings")
                .put("currency", ReferenceMethods.index(params, context).spec.code())
                .put("count", params.count("count", VenueMethods.DEFAULT_FIXINGS, FixingHistory.MAX_DAYS));
    }

    static ObjectNode byName(ObjectNode query, Params params) {
        return query.put("instrument_name", text(params, "instrument_name", ""));
    }

    static ObjectNode byCurrency(ObjectNode query, Params params) {
        Selection.byCurrencyAndKind(params); // rejects an unknown kind
        return query.put("currency", text(params, "currency", "any")).put("kind", text(params, "kind", "any"));
    }

    static ObjectNode of(String subject) {
        return Json.object().put("subject", subject);
    }

    private static ObjectNode paged(String subject, Page page) {
        ObjectNode query = of(subject)
                .put("count", page.count())
                .put("offset", page.offset())
                .put("oldest_first", page.oldestFirst());
        if (page.fromMs() != Long.MIN_VALUE) {
            query.put("start_timestamp", page.fromMs());
        }
        return page.toMs() == Long.MAX_VALUE ? query : query.put("end_timestamp", page.toMs());
    }

    private static ObjectNode continued(String subject, Continuation part) {
        ObjectNode query = of(subject).put("count", part.count());
        return part.before() == Long.MAX_VALUE ? query : query.put("continuation", Long.toString(part.before()));
    }

    private static ObjectNode bound(ObjectNode query, Params params, String... names) {
        for (String name : names) {
            params.optionalWhole(name).ifPresent(value -> query.put(name, value));
        }
        return query;
    }

    /** No name is that long, so the cut text matches as little as the whole. */
    private static String text(Params params, String name, String otherwise) {
        String text = params.optionalText(name).orElse(otherwise);
        return text.substring(0, Math.min(text.length(), MAX_TEXT));
    }
}
