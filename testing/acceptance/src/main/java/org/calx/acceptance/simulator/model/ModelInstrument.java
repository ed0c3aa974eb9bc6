package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.Months;
import org.calx.model.OptionType;
import org.calx.model.PolicyKind;
import org.calx.model.Rating;
import org.calx.model.Side;

/** An instrument: its book, its prices and who holds what, in the order in which holders first came. */
final class ModelInstrument {
    static final int NEVER = Integer.MIN_VALUE;

    final InstrumentSpec spec;
    final ModelProduct product;
    final ModelCurve curve = new ModelCurve(this);

    /** The contract month. */
    final int month;

    final List<ModelOrder> bids = new ArrayList<>();
    final List<ModelOrder> asks = new ArrayList<>();
    final List<ModelOrder> waiting = new ArrayList<>();
    final List<ModelOrder> waitingForCalls = new ArrayList<>();

    /** By side, who was the last to better the market, while he has kept his place. */
    final Map<Side, ModelOrder> tops = new EnumMap<>(Side.class);

    final Map<Integer, ModelPosition> positions = new LinkedHashMap<>();

    /** The two that a spread trades as; null for anything else. */
    final ModelInstrument first;

    final ModelInstrument second;

    /** The live spreads that it is a leg of, by id. */
    final List<ModelInstrument> spreads = new ArrayList<>();

    /** What is counted of the price of a spread's second leg where margin counts orders in it, in ticks of the spread. */
    long countedTicks;

    /** Whether its holders deliver and take GPUs when it ends. */
    boolean isForward;

    /** Whether it is an option that is exercised into its future. */
    boolean isExercised;

    boolean expired;
    boolean isHaltedAlone;
    long valuationMicros;
    boolean marked;
    long markMicros;
    long markSetNs;
    long settlementMicros;
    int settledDay = NEVER;

    /** Null unless its settlement is between two steps. */
    ModelSettlement.Run run;

    /** Price of its last trade. */
    long lastTicks;

    long closingLots;

    /** All funding that a long position has paid, per unit. */
    long fundedMicros;

    /** The sides of its latest trade. */
    final List<ModelPosition.Change> lastSides = new ArrayList<>();

    long closingTicksLots;
    long riskArrayVersion;
    long[] riskArray;

    /** How far its price may go today; null for no limits. */
    ModelLimits.Range limits;

    /** Who has stood at a limit when the market last closed, null for nobody, and when the date before today's did. */
    Side lockedBy;

    Side widenedBy;

    /** What keeps its trades near each other. */
    final ModelVolatility.Call call = new ModelVolatility.Call();

    /** What its funding comes from; null for what has none. */
    ModelFunding.Held held;

    /** The array multiplied for each rating. */
    private final long[][] ratedArrays;

    ModelInstrument(InstrumentSpec spec, ModelProduct product) {
        this(spec, product, null, null);
    }

    /** A spread, if there are legs. */
    ModelInstrument(InstrumentSpec spec, ModelProduct product, ModelInstrument first, ModelInstrument second) {
        this.spec = spec;
        this.product = product;
        this.first = first;
        this.second = second;
        month = Months.ofDay(spec.firstFixingDay());
        valuationMicros = spec.referencePriceMicros();
        settlementMicros = spec.referencePriceMicros();
        riskArray = new long[product.scenarios()];
        ratedArrays = new long[Rating.count()][product.scenarios()];
    }

    boolean isOption() {
        return spec.option() != null;
    }

    boolean isPayoff() {
        return spec.payoff() != null;
    }

    /** Whether its price is paid at the trade. */
    boolean hasPremium() {
        return isOption() || isPayoff();
    }

    /** Whether orders must wait for a risk array. */
    boolean lacksArray() {
        return riskArrayVersion == 0 && product.kind() != PolicyKind.PERCENT && !isPayoff();
    }

    /** A payoff may trade anywhere up to its cap. */
    long bandTicks() {
        return isPayoff() ? spec.capMicros() / product.spec.tickMicros() : curve.bandTicks();
    }

    boolean isSpread() {
        return first != null;
    }

    /** Lots of a leg in a lot of the spread. */
    int legLots(ModelInstrument leg) {
        return leg == first ? spec.spread().firstLots() : spec.spread().secondLots();
    }

    private long legUnits(ModelInstrument leg) {
        return (long) legLots(leg) * leg.spec.unitsPerLot();
    }

    /** What the units of the second leg cost for one of the first, micros rounded down. */
    long countedMicros(long secondMicros) {
        return Math.floorDiv(secondMicros * legUnits(second), legUnits(first));
    }

    /** The same in whole ticks of the spread. */
    long countedTicks(long secondMicros) {
        return Math.floorDiv(secondMicros * legUnits(second), legUnits(first) * product.spec.tickMicros());
    }

    /** The second leg's price of which so much is counted. */
    long secondTicks(long counted) {
        return Math.floorDiv(
                counted * product.spec.tickMicros() * legUnits(first),
                legUnits(second) * second.product.spec.tickMicros());
    }

    /** What a long lot of an option is worth, which comes off what must be held; 0 for a future, whose gains are paid. */
    long optionValueMicros() {
        return isOption() ? valueMicros(1, valuationMicros) : 0;
    }

    /** What a lot needs by a percentage of its value at the last settlement: rounded up, multiplied for the rating, rounded up. */
    long percentMicros(Rating rating) {
        // The load gives no contract terms of its own, so one that has any is locked.
        long bps = product.policy.contract(spec.instrumentId()) == null ? 10_000 : product.policy.lockedBps();
        long micros = Math.ceilDiv(valueMicros(1, settlementMicros) * product.policy.rateBps() * bps, 100_000_000);
        return Math.ceilDiv(micros * product.multiplierBps(rating), 10_000);
    }

    /** The least delta that so many lots may have, from a short to a long end: that of an option is from none of them to all. */
    long lowDelta(long lowLots, long highLots) {
        return isOption() ? Math.min(0, isPut() ? -highLots : lowLots) : isPayoff() ? 0 : lowLots;
    }

    /** The most. */
    long highDelta(long lowLots, long highLots) {
        return isOption() ? Math.max(0, isPut() ? -lowLots : highLots) : isPayoff() ? 0 : highLots;
    }

    private boolean isPut() {
        return spec.option().type() == OptionType.PUT;
    }

    void setRiskArray(long version, long[] losses) {
        riskArrayVersion = version;
        riskArray = losses.clone();
        multiply();
    }

    /** The product's rules multiply each loss by rating, rounded half up on its magnitude. */
    void multiply() {
        for (Rating rating : Rating.values()) {
            long bps = product.multiplierBps(rating);
            for (int scenario = 0; scenario < riskArray.length; scenario++) {
                long magnitude = (Math.abs(riskArray[scenario]) * bps + 5_000) / 10_000;
                ratedArrays[rating.ordinal()][scenario] = Long.signum(riskArray[scenario]) * magnitude;
            }
        }
    }

    /** What a long lot of an account with this rating loses, the value of an option aside. */
    long[] riskArray(Rating rating) {
        return ratedArrays[rating.ordinal()];
    }

    /** Whether an operator or a daily limit halts it; a spread is halted with each of its legs, also in their own calls. */
    boolean isHalted() {
        if (isSpread()) {
            return isHaltedByOperator()
                    || first.isHalted()
                    || second.isHalted()
                    || ModelVolatility.isCalled(first)
                    || ModelVolatility.isCalled(second);
        }
        return isHaltedByOperator() || limits != null && limits.haltedUntilNs != 0;
    }

    boolean isHaltedByOperator() {
        return isHaltedAlone || product.isHalted;
    }

    /** Whether its market is open, and nothing interrupts it. */
    boolean isTrading() {
        MarketPhase phase = product.market.phase;
        return (phase == MarketPhase.OPEN || phase == MarketPhase.CLOSING)
                && !isHalted()
                && !ModelVolatility.isCalled(this);
    }

    /** Whether an order may have the price at all; the highest of all is never asked for, nor the lowest of a spread. */
    boolean isPrice(long priceTicks) {
        return priceTicks == clamp(priceTicks);
    }

    /** The lowest price that it may have. */
    long lowestTicks() {
        return limits == null ? 1 : limits.lowestTicks;
    }

    /** The price, or the nearest that an order may have. */
    long clamp(long priceTicks) {
        if (isSpread()) {
            return priceTicks;
        }
        if (isPayoff()) {
            return Math.clamp(priceTicks, 1, bandTicks());
        }
        return limits == null
                ? Math.max(1, priceTicks)
                : Math.clamp(priceTicks, limits.lowestTicks, limits.highestTicks);
    }

    List<ModelOrder> side(Side side) {
        return side == Side.BUY ? bids : asks;
    }

    /** Puts an order behind all others of its price and better ones. */
    void rest(ModelOrder order) {
        List<ModelOrder> queue = side(order.side);
        int at = queue.size();
        while (at > 0 && isBetter(order.side, order.priceTicks, queue.get(at - 1).priceTicks)) {
            at--;
        }
        queue.add(at, order);
    }

    /** An order has come to rest: in a call nobody is the top order, later the one that is better than all others. */
    void noteTop(ModelOrder order) {
        List<ModelOrder> queue = side(order.side);
        if (ModelAuctions.isCall(this)) {
            tops.clear();
        } else if (queue.getFirst() == order && (queue.size() == 1 || queue.get(1).priceTicks != order.priceTicks)) {
            tops.put(order.side, order);
        } else {
            tops.remove(order.side, order);
        }
    }

    private static boolean isBetter(Side side, long price, long other) {
        return side == Side.BUY ? price > other : price < other;
    }

    /** Whether an order would trade at once, with the book or with what others imply. */
    boolean crosses(Side side, long priceTicks) {
        Long best = bestTicks(side.opposite());
        return best != null && reaches(side, priceTicks, best);
    }

    /** The best price that rests on a side, in the book or implied; null for none. */
    Long bestTicks(Side side) {
        Long own = ownTicks(side);
        ModelOffer implied = ModelOffer.best(this, side);
        return implied != null && implied.isBetterThan(own) ? Long.valueOf(implied.ticks()) : own;
    }

    /** The best price in the book, null for none. */
    Long ownTicks(Side side) {
        return side(side).isEmpty() ? null : Long.valueOf(side(side).getFirst().priceTicks);
    }

    /** Whether an order at this limit may trade at a price. */
    static boolean reaches(Side side, long limitTicks, long priceTicks) {
        return side == Side.BUY ? limitTicks >= priceTicks : limitTicks <= priceTicks;
    }

    ModelPosition position(int accountId) {
        return positions.computeIfAbsent(accountId, ModelPosition::new);
    }

    long positionLots(int accountId) {
        ModelPosition position = positions.get(accountId);
        return position == null ? 0 : position.lots;
    }

    boolean hasFreshMark(long nowNs) {
        return marked && nowNs - markSetNs <= product.parameters.markStaleNs();
    }

    long valueMicros(long lots, long priceMicros) {
        return Math.multiplyExact(lots * spec.unitsPerLot(), priceMicros);
    }

    /** The price that the band is laid around. */
    long referenceMicros(long nowNs) {
        return product.market.bandsCountImplied
                ? referenceMicros(nowNs, bestTicks(Side.BUY), bestTicks(Side.SELL))
                : referenceMicros(nowNs, ownTicks(Side.BUY), ownTicks(Side.SELL));
    }

    private long referenceMicros(long nowNs, Long bidTicks, Long askTicks) {
        if (isSpread()) {
            return first.referenceMicros(nowNs, null, null) - countedMicros(second.referenceMicros(nowNs, null, null));
        }
        if (hasFreshMark(nowNs) || curve.mark != null) {
            return markMicros;
        }
        if (bidTicks == null || askTicks == null) {
            return settlementMicros;
        }
        long tick = product.spec.tickMicros();
        long mid = (bidTicks + askTicks) * tick / 2;
        boolean near = Math.abs(mid - settlementMicros) <= bandTicks() * tick;
        return near ? mid : settlementMicros;
    }

    /** The last price inside the band on an order's aggressive side; a compute price is at least one tick. */
    long bandLimitTicks(Side side, long nowNs) {
        return bandAround(side, referenceMicros(nowNs));
    }

    /** The same for an order that takes its price from the market, to which implied prices belong. */
    long marketBandTicks(Side side, long nowNs) {
        return bandAround(side, referenceMicros(nowNs, bestTicks(Side.BUY), bestTicks(Side.SELL)));
    }

    private long bandAround(Side side, long reference) {
        long tick = product.spec.tickMicros();
        long band = bandTicks();
        long limit = side == Side.BUY ? Math.floorDiv(reference, tick) + band : Math.ceilDiv(reference, tick) - band;
        if (limits == null) {
            return clamp(limit);
        }
        return side == Side.BUY ? Math.min(limit, limits.highestTicks) : Math.max(limit, limits.lowestTicks);
    }

    boolean isInsideBand(Side side, long priceTicks, long nowNs) {
        return isPrice(priceTicks) && reaches(side, bandLimitTicks(side, nowNs), priceTicks);
    }

    /** The side of a trade that has just changed a position is remembered for corrections. */
    void remember(ModelPosition.Change side, long tradeId) {
        side.tradeId = tradeId;
        call.name(tradeId);
        side.settledDay = settledDay;
        side.fundedMicros = fundedMicros;
        lastSides.removeIf(other -> other.tradeId != tradeId);
        lastSides.add(side);
    }

    /** Its latest trade counts in the settlement window. */
    void countInWindow(long priceTicks, long lots) {
        closingLots += lots;
        closingTicksLots += lots * priceTicks;
        lastSides.forEach(side -> side.isClosing = true);
    }
}
