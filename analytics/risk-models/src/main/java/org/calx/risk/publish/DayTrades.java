package org.calx.risk.publish;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** One contract's book trades of the business date, and the risk that they moved between unrelated parties. */
final class DayTrades {
    private static final int MAX_TRADES = 4_096;

    private final SequencedMap<Long, Trade> byId = new LinkedHashMap<>();
    private final Parties parties;

    /**
     * A trade.
     *
     * @param then the contract's baseline at the time
     * @param isClosing whether it was in the settlement window
     */
    record Trade(double level, long lots, int buyerId, int sellerId, Baseline then, long venueNs, boolean isClosing) {
        double levelAt(Baseline now) {
            double earlier = then.indexLevel();
            return now.hasJumpedFrom(earlier)
                    ? now.indexLevel() + Baseline.remainingPremium(level - earlier, now.indexLevel() - earlier)
                    : level;
        }
    }

    /**
     * A volume-weighted average.
     *
     * @param lots net of round trips; the level is meaningless if 0
     * @param venueNs the time of the last trade that counts
     */
    record Average(double level, double lots, long venueNs) {}

    /** A trade, and how many of its lots count. */
    record Kept(Trade trade, double lots) {}

    /** The trades that count, oldest first. */
    record Counted(List<Kept> trades) {
        Average average(Baseline now, Predicate<Trade> selected) {
            double lots = 0;
            double sum = 0;
            long lastNs = 0;
            for (Kept kept : trades) {
                if (selected.test(kept.trade())) {
                    lots += kept.lots();
                    sum += kept.lots() * kept.trade().levelAt(now);
                    lastNs = kept.trade().venueNs();
                }
            }
            return new Average(lots == 0 ? 0 : sum / lots, lots, lastNs);
        }
    }

    DayTrades(Parties parties) {
        this.parties = parties;
    }

    void add(long tradeId, Trade trade) {
        if (!parties.isHouse(trade.buyerId()) && !parties.isHouse(trade.sellerId())) {
            byId.put(tradeId, trade);
        }
        if (byId.size() > MAX_TRADES) {
            byId.pollFirstEntry();
        }
    }

    boolean bust(long tradeId) {
        return byId.remove(tradeId) != null;
    }

    boolean adjust(long tradeId, long changeMicros) {
        Trade old = byId.get(tradeId);
        if (old != null) {
            Scale scale = old.then().scale();
            double level = scale.level(scale.priceMicros(old.level()) + changeMicros);
            byId.put(
                    tradeId,
                    new Trade(
                            level,
                            old.lots(),
                            old.buyerId(),
                            old.sellerId(),
                            old.then(),
                            old.venueNs(),
                            old.isClosing()));
        }
        return old != null;
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    /** The trades that count. Each does only as far as both parties kept the position over the whole date. */
    Counted counted() {
        List<Trade> real = byId.values().stream()
                .filter(trade -> parties.areUnrelated(trade.buyerId(), trade.sellerId()))
                .toList();
        Map<Integer, Long> bought = new HashMap<>();
        Map<Integer, Long> sold = new HashMap<>();
        for (Trade trade : real) {
            bought.merge(parties.of(trade.buyerId()), trade.lots(), Long::sum);
            sold.merge(parties.of(trade.sellerId()), trade.lots(), Long::sum);
        }
        List<Kept> counted = new ArrayList<>();
        for (Trade trade : real) {
            int buyer = parties.of(trade.buyerId());
            int seller = parties.of(trade.sellerId());
            double kept = trade.lots() * Math.min(keptShare(buyer, bought, sold), keptShare(seller, sold, bought));
            if (kept > 0) {
                counted.add(new Kept(trade, kept));
            }
        }
        return new Counted(counted);
    }

    private static double keptShare(int party, Map<Integer, Long> traded, Map<Integer, Long> reversed) {
        return 1 - (double) reversed.getOrDefault(party, 0L) / traded.getOrDefault(party, 1L);
    }
}
