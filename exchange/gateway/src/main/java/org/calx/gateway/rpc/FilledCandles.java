package org.calx.gateway.rpc;

import java.util.List;
import java.util.stream.Stream;
import org.calx.gateway.history.HistoryQuery;
import org.calx.view.Resolution;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds the periods without trades to a chart that asks for them. */
@NullMarked
final class FilledCandles {
    private static final List<String> PRICES = List.of("open", "high", "low", "close");
    private static final List<String> SUMS = List.of("volume", "cost");

    private FilledCandles() {}

    static boolean isWanted(Params params) {
        return params.flag("fill_empty", false);
    }

    /** Returns a time in the first period of the range. CCXT sends its {@code since} less 1 ms, and so means an exclusive start. */
    static long fromMs(Params params, Resolution resolution) {
        long startMs = params.whole("start_timestamp");
        return params.flag("exclude_start", false) ? resolution.nextStartMs(startMs) : startMs;
    }

    /** Returns from when to read candles. A range that begins with an empty period needs an earlier close. */
    static long readFromMs(Params params, Resolution resolution) {
        long startMs = fromMs(params, resolution);
        return isWanted(params) ? Math.min(0, startMs) : startMs;
    }

    /** Returns the latest periods of a range, each with its candle or the previous close. None precedes the first trade. */
    static JsonNode fill(JsonNode traded, Resolution resolution, long fromMs, long toMs) {
        JsonNode ticks = traded.get("ticks");
        ObjectNode filled = JsonMapper.shared().createObjectNode();
        Stream.of(List.of("ticks"), PRICES, SUMS).flatMap(List::stream).forEach(filled::putArray);
        long firstMs = resolution.startMs(Math.max(0, fromMs));
        long startMs = resolution.startMs(Math.max(0, toMs));
        int row = ticks.size() - 1;
        while (row >= 0 && startMs >= firstMs && filled.get("ticks").size() < HistoryQuery.MAX_ROWS) {
            if (ticks.get(row).asLong() > startMs) {
                row--;
                continue;
            }
            boolean hasTrades = ticks.get(row).asLong() == startMs;
            filled.withArrayProperty("ticks").insert(0, startMs);
            for (String field : PRICES) {
                filled.withArrayProperty(field)
                        .insert(0, traded.get(hasTrades ? field : "close").get(row));
            }
            for (String field : SUMS) {
                filled.withArrayProperty(field)
                        .insert(0, hasTrades ? traded.get(field).get(row) : filled.numberNode(0));
            }
            startMs = resolution.startMs(startMs - 1);
        }
        return filled.put("status", filled.get("ticks").isEmpty() ? "no_data" : "ok");
    }
}
