package org.calx.maker.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.maker.Decision;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;

/**
 * Reads a maker's trades from how its holdings change between two pictures, which is the same at every venue. What an instrument has traded
 * between two of them is one trade, net. One thread at a time.
 */
final class OwnTrades {
    private static final double MICROS = 1e6;

    /** What has changed a holding. */
    enum Kind {
        /** A trade in a call. */
        CALL,
        /** A trade in a put. */
        PUT,
        /** A trade in a future in which the maker has sent an order. */
        HEDGE,
        /** Any other change in a future: by exercise, or by hand. */
        FUTURE
    }

    /**
     * A change of a holding. Prices are per unit, for the eye alone.
     *
     * @param number counts them from 1
     * @param timeMs of the picture that showed it, since 1970-01-01
     * @param strike null for a future
     * @param lots above 0 for what was bought
     * @param price the mean
     */
    record Trade(
            long number,
            long timeMs,
            int instrumentId,
            String month,
            Kind kind,
            Double strike,
            long lots,
            double price,
            double tick) {}

    private final Set<Integer> hedged = new HashSet<>();
    private Map<Integer, Holding> before = Map.of();
    private long count;

    /** Forgets the last picture: the next one is of another connection, which counts what was paid anew. */
    void beginAnew() {
        before = Map.of();
        hedged.clear();
    }

    /** The trades since the picture before, each month's options before its future. @param decisions what was decided by this picture */
    List<Trade> add(Picture picture, List<Decision> decisions) {
        List<Trade> trades = new ArrayList<>();
        Map<Integer, Holding> now = HashMap.newHashMap(before.size());
        for (Month month : picture.months()) {
            for (Option option : month.options()) {
                now.put(option.instrumentId(), option.holding());
                if (hasChanged(option.instrumentId(), option.holding())) {
                    trades.add(trade(picture, month, option));
                }
            }
            now.put(month.instrumentId(), month.holding());
            if (hasChanged(month.instrumentId(), month.holding())) {
                trades.add(trade(picture, month, null));
            }
            if (!month.isBusy()) {
                hedged.remove(month.instrumentId());
            }
        }
        for (Decision decision : decisions) {
            if (decision instanceof Decision.Take take) {
                hedged.add(take.instrumentId());
            }
        }
        before = now;
        return trades;
    }

    private boolean hasChanged(int instrumentId, Holding holding) {
        return before.getOrDefault(instrumentId, holding).lots() != holding.lots();
    }

    /** @param option null for the future */
    private Trade trade(Picture picture, Month month, Option option) {
        int instrumentId = option == null ? month.instrumentId() : option.instrumentId();
        Holding from = before.get(instrumentId);
        Holding to = option == null ? month.holding() : option.holding();
        long lots = to.lots() - from.lots();
        double tick = month.tickMicros() / MICROS;
        return new Trade(
                ++count,
                picture.timeNs() / 1_000_000,
                instrumentId,
                option == null ? month.expiry().name() : month.name(option),
                kind(month, option),
                option == null ? null : option.strikeMicros() / MICROS,
                lots,
                tick * (to.paidTicks() - from.paidTicks()) / lots,
                tick);
    }

    private Kind kind(Month month, Option option) {
        if (option == null) {
            return hedged.contains(month.instrumentId()) ? Kind.HEDGE : Kind.FUTURE;
        }
        return option.isCall() ? Kind.CALL : Kind.PUT;
    }
}
