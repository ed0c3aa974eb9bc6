package org.calx.testkit.dsl;

import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.model.Decimals;
import org.calx.model.Side;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.TradeView;
import org.calx.view.VenueMirror;

/** The market as a reader of the event stream sees it. */
final class InProcessMarketData implements MarketDataDriver {
    /** Micros in a tick of a cent. */
    private static final long TICK_MICROS = 10_000;

    private final Desk desk;
    private final VenueMirror mirror = new VenueMirror(Detail.HISTORY);

    InProcessMarketData(ExchangeClient client) {
        desk = new Desk(client);
        client.addReader(mirror);
    }

    @Override
    public List<Level> bids(String symbol) {
        return levels(symbol, Side.BUY);
    }

    @Override
    public List<Level> asks(String symbol) {
        return levels(symbol, Side.SELL);
    }

    private List<Level> levels(String symbol, Side side) {
        return instrument(symbol).book.levels(side).entrySet().stream()
                .map(level -> new Level(level.getKey(), level.getValue()))
                .toList();
    }

    @Override
    public Level lastTrade(String symbol) {
        TradeView last = instrument(symbol).tape.last();
        return last == null ? null : new Level(last.priceTicks(), last.quantityLots());
    }

    @Override
    public long settlementTicks(String symbol) {
        return Decimals.divideHalfUp(instrument(symbol).settlementMicros(), TICK_MICROS);
    }

    private InstrumentView instrument(String symbol) {
        desk.catchUp();
        return mirror.listings().bySymbol(symbol).orElseThrow();
    }

    @Override
    public void close() {
        desk.close();
    }
}
