package org.calx.margin.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.CollateralOrder.SetContractHedge;
import org.calx.model.CurvePrice;
import org.calx.model.InstrumentSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;

/**
 * An account's futures, options and firm contracts in one product, netted by delivery month. The core and every view compute the
 * requirement with it. One month never offsets another, because it can expire while its holder is gone.
 *
 * <p>Reusable; it allocates only when it meets a larger book than before.
 */
public final class NetPosition {
    /** Futures on a part of a month overlap the whole one, which alone takes a contract's hours. */
    private static final int MIN_MONTH_DAYS = 28;

    /** Guarantees leave to cash the share of the stress that is a new venue's margin: 18 % of 35 %. */
    private static final int GUARANTEED_PARTS = 17;

    private static final int STRESS_PARTS = 35;

    private final Prices prices;
    private final StressLoss move = new StressLoss();
    private final List<NetMonth> months = new ArrayList<>();
    private int size;
    private SetStressMargin rule;
    private ProductSpec product;
    private long fixingMicros;
    private List<SetContractHedge> contracts;
    private boolean hasOptions;
    private long capsMicros;
    private long basisLossMicros;
    private boolean canBeNegative;
    private IntFunction<Range> published;

    /** The prices of a month after the stressed fall and rise, in micros per unit. */
    public record Range(long lowMicros, long highMicros) {}

    /** The listings and their prices in micros per unit, by instrument id. */
    public interface Prices {
        /** The instrument's terms. */
        InstrumentSpec spec(int instrumentId);

        /** The price at which equity counts it. */
        long valuationMicros(int instrumentId);

        /** A future's curve mark; null for none. */
        CurvePrice mark(int futureId);

        /** The price that a fixing after that mark implies, or else the valuation price. */
        long impliedMicros(int futureId);

        /** The days of a future's period that have a final fixing. */
        int fixedDays(int futureId);

        /** Whether it ends before its month: a physical forward, or an option that is exercised into a future. */
        boolean endsEarly(int instrumentId);
    }

    /** A position at these prices. */
    public NetPosition(Prices prices) {
        this.prices = prices;
    }

    /**
     * Starts an empty position.
     *
     * @param lastFixingMicros the product's latest fixing; 0 for none
     * @param backing the account's contracts; those of other products are ignored
     */
    public void begin(
            SetStressMargin newRule,
            ProductSpec newProduct,
            ProductParameters parameters,
            long lastFixingMicros,
            Backing backing) {
        move.begin(newRule, newProduct, parameters, lastFixingMicros);
        product = newProduct;
        fixingMicros = lastFixingMicros;
        canBeNegative = product.productClass() == ProductClass.POWER;
        published = null;
        clear(newRule, backing);
    }

    /**
     * Starts an empty position without contracts or allowance, for a program outside the venue.
     *
     * @param ranges by future, what the venue has published of {@link #range}
     */
    public void begin(IntFunction<Range> ranges, boolean hasNegativePrices) {
        canBeNegative = hasNegativePrices;
        published = ranges;
        clear(SetStressMargin.none(0), Backing.NONE);
    }

    private void clear(SetStressMargin newRule, Backing backing) {
        rule = newRule;
        contracts = backing.contracts;
        size = 0;
        hasOptions = false;
        capsMicros = 0;
        basisLossMicros = 0;
    }

    /** Adds an instrument's signed lots and the lots of its working orders, which count with their worst fills. */
    public void add(int instrumentId, long lots, long buyLots, long sellLots) {
        long lowLots = lots - sellLots;
        long highLots = lots + buyLots;
        if (lowLots == 0 && highLots == 0) {
            return;
        }
        InstrumentSpec spec = prices.spec(instrumentId);
        long priceMicros = prices.valuationMicros(instrumentId);
        if (spec.payoff() != null) {
            capsMicros = StressLoss.plus(capsMicros, StressLoss.times(-lowLots, spec.capMicros()));
        } else if (spec.option() != null) {
            hasOptions = true;
            month(spec.option().underlyingId())
                    .add(spec.option(), !prices.endsEarly(instrumentId), priceMicros, lowLots, highLots);
        } else {
            // A strip ends at its months' prices, so a mark away from theirs frees no cash.
            long aboveMicros =
                    priceMicros * spec.unitsPerLot() - addFuture(instrumentId, priceMicros, lowLots, highLots);
            basisLossMicros = StressLoss.plus(
                    basisLossMicros, StressLoss.times(aboveMicros > 0 ? highLots : -lowLots, Math.abs(aboveMicros)));
        }
    }

    /** Adds a future to each of its months, and returns the value of a lot at their prices. */
    private long addFuture(int futureId, long priceMicros, long lowLots, long highLots) {
        InstrumentSpec spec = prices.spec(futureId);
        if (spec.year() != null) {
            return addFuture(spec.year().firstQuarterId(), priceMicros, lowLots, highLots)
                    + addFuture(spec.year().secondQuarterId(), priceMicros, lowLots, highLots)
                    + addFuture(spec.year().thirdQuarterId(), priceMicros, lowLots, highLots)
                    + addFuture(spec.year().fourthQuarterId(), priceMicros, lowLots, highLots);
        }
        if (spec.quarter() != null) {
            return addFuture(spec.quarter().firstMonthId(), priceMicros, lowLots, highLots)
                    + addFuture(spec.quarter().secondMonthId(), priceMicros, lowLots, highLots)
                    + addFuture(spec.quarter().thirdMonthId(), priceMicros, lowLots, highLots);
        }
        month(futureId).add(null, true, priceMicros, lowLots, highLots);
        return prices.valuationMicros(futureId) * spec.unitsPerLot();
    }

    /** Months are kept in the order of their ids, so that no result depends on the order of adding. */
    private NetMonth month(int futureId) {
        int from = 0;
        for (int to = size; from < to; ) {
            int middle = (from + to) >>> 1;
            int id = months.get(middle).future.instrumentId();
            if (id == futureId) {
                return months.get(middle);
            }
            from = id < futureId ? middle + 1 : from;
            to = id < futureId ? to : middle;
        }
        NetMonth month = size == months.size() ? new NetMonth() : months.removeLast();
        months.add(from, month);
        size++;
        month.begin(prices.spec(futureId), prices.valuationMicros(futureId), canBeNegative);
        return month;
    }

    /** The larger of the losses after the stressed rise and fall, less what contracts securely gain in them. */
    public long worstMicros() {
        return worstMicros(true);
    }

    private long worstMicros(boolean withContracts) {
        return StressLoss.plus(
                Math.max(lossMicros(1, withContracts), lossMicros(-1, withContracts)),
                StressLoss.plus(capsMicros, basisLossMicros));
    }

    private long lossMicros(int direction, boolean withContracts) {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            NetMonth month = months.get(i);
            stress(month.future);
            sum = StressLoss.plus(sum, month.stress(move, direction));
        }
        for (int i = 0; withContracts && i < contracts.size(); i++) {
            SetContractHedge contract = contracts.get(i);
            if (contract.productId() == product.productId() && Long.signum(contract.dailyUnits()) == direction) {
                sum -= offsetMicros(contract);
            }
        }
        return sum;
    }

    private void stress(InstrumentSpec future) {
        int id = future.instrumentId();
        if (published == null) {
            move.move(
                    future,
                    prices.valuationMicros(id),
                    prices.mark(id),
                    prices.impliedMicros(id),
                    prices.fixedDays(id));
        } else {
            move.moveTo(prices.valuationMicros(id), published.apply(id));
        }
    }

    /** Where the stress takes a month. */
    public Range range(int futureId) {
        stress(prices.spec(futureId));
        return new Range(move.lowMicros, move.highMicros);
    }

    private long offsetMicros(SetContractHedge contract) {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            InstrumentSpec future = months.get(i).future;
            long days = 1L
                    + Math.min(future.lastFixingDay(), contract.lastDay())
                    - Math.max(future.firstFixingDay(), contract.firstDay());
            if (days > 0
                    && future.lastFixingDay() - future.firstFixingDay() + 1 >= MIN_MONTH_DAYS
                    && !prices.endsEarly(future.instrumentId())) {
                sum += months.get(i).offset(days * Math.abs(contract.dailyUnits()), contract.securityMicros() - sum);
            }
        }
        return sum;
    }

    /** The worst loss less the product's allowance: what a stress call asks for. */
    public long callMicros() {
        return Math.max(0, worstMicros() - rule.allowanceMicros());
    }

    /**
     * The stress margin before guarantees. It includes contracts' gains that were valued before the latest fixing, and may be gone.
     *
     * @param immediateLossMicros what the working orders lose by filling at their limits
     */
    public long stressMicros(long immediateLossMicros) {
        long sum = StressLoss.plus(worstMicros(), immediateLossMicros);
        for (int i = 0; i < contracts.size(); i++) {
            SetContractHedge contract = contracts.get(i);
            if (contract.productId() == product.productId() && contract.fixingMicros() != fixingMicros) {
                sum = StressLoss.plus(sum, contract.gainMicros());
            }
        }
        return Math.max(0, sum - rule.allowanceMicros());
    }

    /**
     * The product's margin. Contracts lower it as far as the stress that is left, and a book with options needs at most its largest loss.
     *
     * @param scannedMicros the margin by the product's policy
     * @param immediateLossMicros what the working orders lose by filling at their limits
     */
    public long marginMicros(long scannedMicros, long immediateLossMicros) {
        long micros = scannedMicros;
        if (!contracts.isEmpty()) {
            long netMicros = worstMicros(true);
            micros -= Math.clamp(scannedMicros - netMicros - immediateLossMicros, 0, worstMicros(false) - netMicros);
        }
        long largestMicros = largestMicros();
        return largestMicros == NetMonth.UNBOUNDED
                ? micros
                : Math.min(micros, Math.max(0, largestMicros) + immediateLossMicros);
    }

    /** The part of a stress loss for which guarantees stand, however far the scan range rises. */
    public static long guaranteedShareMicros(long stressMicros) {
        return stressMicros / STRESS_PARTS * GUARANTEED_PARTS;
    }

    /**
     * The part of the product's margin that guarantees may cover.
     *
     * @param netMarginMicros the result of {@link #marginMicros}
     * @param immediateLossMicros what the working orders lose by filling at their limits, which always needs cash
     */
    public long guaranteeableMicros(long netMarginMicros, long immediateLossMicros) {
        long worstMicros = worstMicros();
        long shareMicros = guaranteedShareMicros(worstMicros);
        return Math.clamp(netMarginMicros - immediateLossMicros - (worstMicros - shareMicros), 0, shareMicros);
    }

    /** What the venue holds for this position alone. The arguments are those of {@link #marginMicros}. */
    public long requiredMicros(long scannedMicros, long immediateLossMicros) {
        return Math.max(marginMicros(scannedMicros, immediateLossMicros), stressMicros(immediateLossMicros));
    }

    /** What a book with options will still bring at any final prices, such as the variation that a put will repay. */
    public long certainGainMicros() {
        return Math.max(0, -largestMicros());
    }

    private long largestMicros() {
        long losses = hasOptions ? capsMicros : NetMonth.UNBOUNDED;
        long gains = 0;
        for (int i = 0; i < size && losses != NetMonth.UNBOUNDED; i++) {
            long micros = months.get(i).largestMicros();
            losses = StressLoss.plus(losses, Math.max(0, micros));
            gains = StressLoss.plus(gains, Math.max(0, -micros));
        }
        return losses == NetMonth.UNBOUNDED ? losses : losses - gains;
    }

    long nakedUnits(NetMonth.Protection protection) {
        long sum = 0;
        for (int i = 0; i < size; i++) {
            sum += months.get(i).nakedUnits(1, protection) + months.get(i).nakedUnits(-1, protection);
        }
        return sum;
    }
}
