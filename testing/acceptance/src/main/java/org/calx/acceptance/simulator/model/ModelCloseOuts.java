package org.calx.acceptance.simulator.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.BackstopSet;
import org.calx.api.event.ExchangeEvent.HedgerSet;
import org.calx.model.CancelReason;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.ClearingOrder.ForceReduction;
import org.calx.model.ClearingOrder.SetHedger;
import org.calx.model.ClearingOrder.TearUp;
import org.calx.model.MoveReason;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Backstops, tear-up and forced reduction, as {@code docs/rulebook/close-outs.md} has them. */
final class ModelCloseOuts {
    private static final int WHOLE_BPS = 10_000;
    private static final int LARGE_GAIN_BPS = 600;
    private static final int GAIN_BPS = 300;

    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMatching matching;
    private final ModelPortfolioAuctions portfolios;
    private final ModelMoves moves;
    private final Map<List<Integer>, BackstopSet> backstops = new HashMap<>();
    private final Set<HedgerSet> hedgers = new HashSet<>();

    ModelCloseOuts(
            ModelState state,
            ModelMargin margin,
            ModelMatching matching,
            ModelPortfolioAuctions portfolios,
            ModelMoves moves) {
        this.state = state;
        this.margin = margin;
        this.matching = matching;
        this.portfolios = portfolios;
        this.moves = moves;
    }

    RejectReason set(BackstopSet offer) {
        backstops.compute(
                List.of(offer.accountId(), offer.productId()), (_, _) -> offer.quantityLots() == 0 ? null : offer);
        state.say(offer);
        return RejectReason.NONE;
    }

    RejectReason set(SetHedger order) {
        HedgerSet row = new HedgerSet(order.accountId(), order.productId(), true);
        hedgers.remove(row);
        if (order.hedger()) {
            hedgers.add(row);
        }
        state.say(new HedgerSet(order.accountId(), order.productId(), order.hedger()));
        return RejectReason.NONE;
    }

    private RejectReason check(int accountId, ModelInstrument instrument) {
        if (ModelMoves.check(instrument) != RejectReason.NONE) {
            return ModelMoves.check(instrument);
        }
        if (margin.missingMicros(accountId) <= 0 && !margin.standing().isInDefault(accountId)) {
            return RejectReason.MARGIN_COVERED;
        }
        if (portfolios.isAuctioned(accountId)) {
            return RejectReason.AUCTION_RUNNING;
        }
        return instrument.positionLots(accountId) == 0 ? RejectReason.NOTHING_TO_REDUCE : RejectReason.NONE;
    }

    RejectReason call(CallBackstops order) {
        int accountId = order.accountId();
        ModelInstrument instrument = state.instruments.get(order.instrumentId());
        if (check(accountId, instrument) != RejectReason.NONE) {
            return check(accountId, instrument);
        }
        long before = instrument.positionLots(accountId);
        backstops.values().stream()
                .filter(offer -> offer.productId() == instrument.spec.productId() && offer.accountId() != accountId)
                .filter(offer -> offer.discountBps() <= order.discountBps()
                        && margin.standing().check(offer.accountId()) == RejectReason.NONE)
                .sorted(Comparator.comparingInt(BackstopSet::discountBps).thenComparingInt(BackstopSet::accountId))
                .toList()
                .forEach(offer -> pass(accountId, instrument, offer));
        return instrument.positionLots(accountId) == before ? RejectReason.NO_BACKSTOP : RejectReason.NONE;
    }

    private long priceMicros(ModelInstrument instrument) {
        return state.keepsPromises && instrument.curve.mark != null
                ? instrument.curve.trustedMicros()
                : instrument.valuationMicros;
    }

    private void pass(int accountId, ModelInstrument instrument, BackstopSet offer) {
        int sign = Long.signum(instrument.positionLots(accountId));
        long lots = Math.min(sign * instrument.positionLots(accountId), offer.quantityLots());
        long discount = priceMicros(instrument) * offer.discountBps() / WHOLE_BPS;
        var leg = new ModelMoves.Leg(instrument, sign * lots, priceMicros(instrument) - sign * discount);
        if (lots != 0 && moves.checkTaken(offer.accountId(), leg) == RejectReason.NONE) {
            moves.move(accountId, leg.opposite(), MoveReason.BACKSTOP);
            moves.move(offer.accountId(), leg, MoveReason.BACKSTOP);
            set(new BackstopSet(
                    offer.accountId(), offer.productId(), offer.quantityLots() - lots, offer.discountBps()));
        }
    }

    RejectReason tearUp(TearUp order) {
        ModelInstrument instrument = state.instruments.get(order.instrumentId());
        RejectReason reason = check(order.accountId(), instrument);
        if (reason == RejectReason.NONE) {
            long lots = instrument.positionLots(order.accountId());
            Map<Integer, Long> others = share(Math.abs(lots), ModelMoves.holders(instrument, -Long.signum(lots)));
            close(Map.of(order.accountId(), Math.abs(lots)), instrument, priceMicros(instrument), MoveReason.TEAR_UP);
            close(others, instrument, priceMicros(instrument), MoveReason.TEAR_UP);
        }
        return reason;
    }

    RejectReason reduce(ForceReduction order) {
        ModelInstrument instrument = state.instruments.get(order.instrumentId());
        RejectReason reason =
                ModelDay.checkSettlement(instrument, instrument == null ? 0 : instrument.product.market.businessDay);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        Side stuck = ModelLimits.stuckSide(instrument);
        return stuck == null ? RejectReason.NOT_LOCKED : reduce(instrument, stuck, order.lossBps());
    }

    private RejectReason reduce(ModelInstrument instrument, Side stuck, int lossBps) {
        long ticks = instrument.ownTicks(stuck);
        long priceMicros = ticks * instrument.product.spec.tickMicros();
        List<ModelOrder> orders = instrument.side(stuck).stream()
                .filter(order -> order.priceTicks == ticks)
                .toList();
        Map<Integer, Long> wanted = ModelMoves.holders(instrument, -stuck.sign());
        wanted.keySet().removeIf(id -> !hasMade(instrument, id, priceMicros, -1, lossBps));
        wanted.replaceAll((id, held) -> Math.min(
                held,
                orders.stream()
                        .filter(order -> order.accountId == id)
                        .mapToLong(order -> order.remainingLots)
                        .sum()));
        Map<Integer, Map<Integer, Long>> tiers = new TreeMap<>();
        ModelMoves.holders(instrument, stuck.sign()).forEach((id, held) -> tier(instrument, id, priceMicros)
                .ifPresent(tier ->
                        tiers.computeIfAbsent(tier, _ -> new TreeMap<>()).put(id, held)));
        Map<Integer, Long> taken = new TreeMap<>();
        tiers.values().forEach(tier -> taken.putAll(share(Math.min(sum(tier), sum(wanted) - sum(taken)), tier)));
        if (sum(taken) == 0) {
            return RejectReason.NOTHING_TO_REDUCE;
        }
        Map<Integer, Long> closed = share(sum(taken), wanted);
        Map<Integer, Long> toCut = new TreeMap<>(closed);
        for (ModelOrder order : orders) {
            long lots = Math.min(order.remainingLots, toCut.getOrDefault(order.accountId, 0L));
            if (lots > 0) {
                toCut.merge(order.accountId, -lots, Long::sum);
                matching.giveUp(order, lots, true, CancelReason.LIQUIDATED);
            }
        }
        close(closed, instrument, priceMicros, MoveReason.FORCED_REDUCTION);
        close(taken, instrument, priceMicros, MoveReason.FORCED_REDUCTION);
        return RejectReason.NONE;
    }

    /** In which turn a holder gives lots, if at all. */
    private OptionalInt tier(ModelInstrument instrument, int accountId, long priceMicros) {
        boolean isHedger = hedgers.contains(new HedgerSet(accountId, instrument.spec.productId(), true));
        int[] leastBps = {LARGE_GAIN_BPS, GAIN_BPS, 0, LARGE_GAIN_BPS};
        return IntStream.range(isHedger ? leastBps.length - 1 : 0, leastBps.length)
                .filter(turn -> hasMade(instrument, accountId, priceMicros, 1, leastBps[turn]))
                .findFirst();
    }

    /** Whether it has gained (+1) or lost (−1) anything since entry, and at least so much of the price. */
    private static boolean hasMade(ModelInstrument instrument, int accountId, long priceMicros, int sign, int bps) {
        ModelPosition position = instrument.position(accountId);
        long worth = instrument.valueMicros(position.lots, priceMicros);
        long made = sign * (worth - position.entryValueMicros);
        return made > 0 && made * WHOLE_BPS >= Math.abs(worth) * bps;
    }

    /** Each lot goes to who is furthest below its exact share, of equal ones the first. */
    private static Map<Integer, Long> share(long lots, Map<Integer, Long> weights) {
        Map<Integer, Long> shares = new TreeMap<>(weights);
        shares.replaceAll((_, _) -> 0L);
        long whole = sum(weights);
        for (long lot = 0; lot < lots; lot++) {
            int next = Collections.min(
                    shares.keySet(), Comparator.comparingLong(id -> shares.get(id) * whole - lots * weights.get(id)));
            shares.merge(next, 1L, Long::sum);
        }
        return shares;
    }

    private static long sum(Map<Integer, Long> lots) {
        return lots.values().stream().mapToLong(Long::longValue).sum();
    }

    private void close(Map<Integer, Long> lots, ModelInstrument instrument, long priceMicros, MoveReason reason) {
        lots.forEach((id, own) -> moves.move(
                id,
                new ModelMoves.Leg(instrument, -Long.signum(instrument.positionLots(id)) * own, priceMicros),
                reason));
    }

    boolean isTrue(ExchangeEvent row) {
        return backstops.containsValue(row) || hedgers.contains(row);
    }
}
