package org.calx.gateway.rpc;

import java.util.Iterator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.calx.gateway.rpc.Page.Rows;
import org.calx.gateway.shape.Prices;
import org.calx.view.TradeView;

/**
 * A part of a history of trades. One with a beginning is told from there on, earliest first, so that a client that asks again
 * from the last trade it has seen misses none; one without is told newest first. {@code sorting} has the last word.
 *
 * @param fromNumber first number in the instrument
 * @param toNumber last number in the instrument
 * @param fromId first trade id
 * @param toId last trade id
 */
record TradePage(Page page, long fromNumber, long toNumber, long fromId, long toId) {

    /**
     * Reads what {@link Page} reads, {@code start_seq} and {@code end_seq}, which are numbers in the instrument, and {@code
     * start_id} and {@code end_id}.
     */
    static TradePage of(Params params, int defaultCount) {
        boolean begins = params.has("start_timestamp") || params.has("start_seq") || params.has("start_id");
        return new TradePage(
                Page.of(params, defaultCount, begins),
                params.optionalWhole("start_seq").orElse(Long.MIN_VALUE),
                params.optionalWhole("end_seq").orElse(Long.MAX_VALUE),
                params.optionalWhole("start_id").orElse(Long.MIN_VALUE),
                params.optionalWhole("end_id").orElse(Long.MAX_VALUE));
    }

    /** The rows of this part; each row has a trade. */
    <T> Rows<T> of(Iterator<T> newestFirst, Predicate<T> wanted, Function<T, TradeView> trade) {
        return page.of(
                newestFirst,
                row -> holds(trade.apply(row)) && wanted.test(row),
                row -> Prices.ms(trade.apply(row).timestampNs()));
    }

    private boolean holds(TradeView trade) {
        return trade.tradeNumber() >= fromNumber
                && trade.tradeNumber() <= toNumber
                && trade.tradeId() >= fromId
                && trade.tradeId() <= toId;
    }
}
