package org.calx.maker.vnpy;

import java.util.List;
import java.util.OptionalDouble;
import org.calx.connect.internal.AverageTerms;
import org.calx.connect.internal.vnpy.Message.Contract;
import org.calx.connect.internal.vnpy.Message.Level;
import org.calx.connect.internal.vnpy.Message.Tick;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.internal.OptionMarks;
import org.calx.maker.internal.profit.MarkedProfit;
import org.calx.model.Side;

/** A future or an option with its last tick, its mark and what is held. */
final class Listed implements ListedInstrument {
    private static final long DAY_MS = 86_400_000;

    final Contract contract;
    final CancelPace pace = new CancelPace();
    private final MarkedProfit profit = new MarkedProfit();
    private final int id;
    private long tickMicros;
    private long expiryMs;
    private Tick tick;
    private AverageTerms average = AverageTerms.NONE;
    private long markMicros;
    /** An option's last known price, and its future's at that time. */
    private long basisMicros;

    private long forwardMicros;
    private long lots;
    private long paidMicros;
    /** Lots that came or went without a trade count at the next mark. */
    private long unpricedLots;

    Listed(int id, Contract contract) {
        this.id = id;
        this.contract = contract;
        tickMicros = contract.tickMicros();
        expiryMs = contract.expiryMs();
    }

    /** A month has one tick, so a future takes its options' finer one. Their expiry is exact, and a future's is read from its symbol. */
    void fitTo(Listed option) {
        if (tickMicros % option.tickMicros == 0) {
            tickMicros = option.tickMicros;
        }
        if (option.expiryMs > expiryMs - DAY_MS) {
            expiryMs = option.expiryMs;
        }
    }

    /** @param newTick null when the market data is lost */
    void setTick(Tick newTick) {
        tick = newTick;
        average = newTick == null ? average : newTick.average();
    }

    /** Without a mark from the gateway, a future's is its last price, kept between its best bid and offer. */
    void markFuture() {
        if (tick == null) {
            return;
        }
        long bid = bestMicros(Side.BUY);
        long ask = bestMicros(Side.SELL);
        long last = tick.lastMicros() > 0 ? tick.lastMicros() : tick.closeMicros();
        if (tick.markMicros() > 0) {
            markMicros = tick.markMicros();
        } else if (last == 0) {
            markMicros = bid > 0 && ask > 0 ? (bid + ask) / 2 : 0;
        } else {
            markMicros = Math.min(Math.max(last, bid), ask > 0 ? ask : Long.MAX_VALUE);
        }
    }

    /**
     * Without a mark from the gateway, an option's is the middle of the others' quotes. While there is none, the last one, or the previous
     * close, moves with the future.
     *
     * @param isOthers whether the book cannot show an own order
     */
    void markOption(Listed future, boolean isOthers, long nowMs) {
        if (tick != null && tick.markMicros() > 0) {
            markMicros = tick.markMicros();
        } else if (tick != null && future != null && future.tick != null && future.markMicros > 0) {
            if (isOthers && bestMicros(Side.BUY) > 0 && bestMicros(Side.SELL) > 0) {
                basisMicros = (bestMicros(Side.BUY) + bestMicros(Side.SELL)) / 2;
                forwardMicros = future.markMicros;
            } else if (basisMicros == 0 && future.tick.closeMicros() > 0) {
                basisMicros = tick.closeMicros();
                forwardMicros = future.tick.closeMicros();
            }
            markMicros =
                    basisMicros <= 0 ? 0 : OptionMarks.move(this, basisMicros, forwardMicros, future.markMicros, nowMs);
        }
    }

    /** Returns the profit so far at the present mark. */
    long profitMicros() {
        profit.mark(lots * unitsPerLot(), markMicros);
        return profit.micros();
    }

    void fill(long signedLots, long priceMicros) {
        profit.fill(signedLots * unitsPerLot(), priceMicros);
        lots += signedLots;
        paidMicros += signedLots * priceMicros;
    }

    void setPosition(long newLots) {
        unpricedLots += newLots - lots;
        lots = newLots;
    }

    /** The best price, 0 for none. */
    long bestMicros(Side side) {
        return levels(side).isEmpty() ? 0 : levels(side).getFirst().priceMicros();
    }

    private List<Level> levels(Side side) {
        if (tick == null) {
            return List.of();
        }
        return side == Side.BUY ? tick.bids() : tick.asks();
    }

    /** The venue's price for an order, rounded away from the market to the contract's own tick. */
    long priceMicros(Side side, long priceTicks) {
        long step = contract.tickMicros();
        long micros = priceTicks * tickMicros;
        return step * (side == Side.BUY ? Math.floorDiv(micros, step) : Math.ceilDiv(micros, step));
    }

    @Override
    public OptionalDouble varianceYears() {
        return average.varianceYears();
    }

    @Override
    public long fixedMicros() {
        return average.fixedMicros();
    }

    @Override
    public Holding holding() {
        if (markMicros > 0) {
            paidMicros += unpricedLots * markMicros;
            unpricedLots = 0;
        }
        return new Holding(lots, paidMicros / tickMicros);
    }

    @Override
    public long bestTicks(Side side) {
        return levels(side).isEmpty() ? Month.NO_PRICE : bestMicros(side) / tickMicros;
    }

    @Override
    public long bestLots(Side side) {
        return levels(side).isEmpty() ? 0 : levels(side).getFirst().lots();
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String symbol() {
        return contract.symbol();
    }

    @Override
    public String product() {
        return contract.product();
    }

    @Override
    public String underlying() {
        return contract.underlying();
    }

    @Override
    public long expiryMs() {
        return expiryMs;
    }

    @Override
    public long baseTickMicros() {
        return contract.baseTickMicros();
    }

    @Override
    public long tickMicros() {
        return tickMicros;
    }

    @Override
    public int unitsPerLot() {
        return contract.unitsPerLot();
    }

    @Override
    public boolean isOption() {
        return !contract.underlying().isEmpty();
    }

    @Override
    public boolean isCall() {
        return contract.isCall();
    }

    @Override
    public long strikeMicros() {
        return contract.strikeMicros();
    }

    @Override
    public boolean isOpen() {
        return tick != null && tick.isOpen();
    }

    @Override
    public long markMicros() {
        return markMicros;
    }
}
