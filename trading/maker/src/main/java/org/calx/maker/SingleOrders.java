package org.calx.maker;

import org.calx.api.client.QuoteBatch;
import org.calx.model.Quote;
import org.calx.model.Side;

/** Own quotes at a venue where each of them is an order of its own, at most one on each side of an instrument. */
public interface SingleOrders {

    /** What rests on a side. */
    Picture.Quote quoted(int instrumentId, Side side);

    /** Makes what rests on a side as it is wanted, unless the side is busy. @param lots 0 for none */
    void quote(int instrumentId, Side side, long priceTicks, long lots);

    /** Carries changes out, order by order. */
    default void quote(QuoteChanges changes) {
        QuoteBatch batch = new QuoteBatch(0, true);
        int next = 0;
        while (next < changes.size()) {
            batch.begin(0);
            next = changes.fill(next, batch);
            for (int i = 0; i < batch.size(); i++) {
                quote(batch, i);
            }
        }
    }

    /** The side that moves away goes first, so that the two never meet on the way. */
    private void quote(QuoteBatch batch, int i) {
        int instrumentId = batch.instrumentId(i);
        Picture.Quote ask = quoted(instrumentId, Side.SELL);
        boolean isAskFirst = ask.isWorking() && ask.priceTicks() <= batch.bidTicks(i);
        if (isAskFirst && batch.askLots(i) != Quote.UNCHANGED) {
            quote(instrumentId, Side.SELL, batch.askTicks(i), batch.askLots(i));
        }
        if (batch.bidLots(i) != Quote.UNCHANGED) {
            quote(instrumentId, Side.BUY, batch.bidTicks(i), batch.bidLots(i));
        }
        if (!isAskFirst && batch.askLots(i) != Quote.UNCHANGED) {
            quote(instrumentId, Side.SELL, batch.askTicks(i), batch.askLots(i));
        }
    }
}
