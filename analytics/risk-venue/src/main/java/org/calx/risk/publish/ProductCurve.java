package org.calx.risk.publish;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.calx.model.CurvePrice;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.PriceRule;
import org.calx.model.PriceStatus;
import org.calx.risk.internal.CurveRules;
import org.calx.risk.internal.CurveSettings;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.TradeView;

/** One product's curve. Each contract's baseline comes from the index and from the contracts that are priced before it. */
final class ProductCurve {

    private static final List<InstrumentKind> KINDS = List.of(
            InstrumentKind.MONTH_FUTURE,
            InstrumentKind.QUARTER_FUTURE,
            InstrumentKind.YEAR_FUTURE,
            InstrumentKind.PERPETUAL,
            InstrumentKind.MONTH_OPTION);
    private static final Comparator<InstrumentView> PRICING_ORDER = Comparator.comparingInt(
                    (InstrumentView each) -> KINDS.indexOf(each.spec.kind()))
            .thenComparingInt(each -> each.spec.firstFixingDay())
            .thenComparingInt(each -> each.spec.instrumentId());

    private final ProductView product;
    private final CurveRules rules;
    private final Parties parties;
    private final ToLongFunction<InstrumentSpec> outsideUnits;
    private final long maxSpreadTicks;
    private final double fallbackVolatility;
    private final Set<InstrumentView> contracts = new TreeSet<>(PRICING_ORDER);
    private final Map<InstrumentView, CurvePoint> points = new LinkedHashMap<>();
    private final Map<InstrumentView, Long> linkedLots = new LinkedHashMap<>();
    private final Set<InstrumentView> resuming = new LinkedHashSet<>();
    private final Map<InstrumentView, Baseline> indexBaselines = new LinkedHashMap<>();

    /** The price of each future when its options were last priced. */
    private final Map<InstrumentView, CurvePrice> seriesPricedAt = new LinkedHashMap<>();

    private List<InstrumentView> months = List.of();

    ProductCurve(
            ProductView product,
            CurveSettings settings,
            Parties parties,
            ToLongFunction<InstrumentSpec> outsideUnits,
            double fallbackVolatility) {
        this.outsideUnits = outsideUnits;
        this.product = product;
        this.parties = parties;
        this.fallbackVolatility = fallbackVolatility;
        rules = settings.rules().apply(product.spec);
        maxSpreadTicks = settings.maxSpreadTicks();
    }

    /** Whether the curve prices it. A spread is the difference of its legs, and a payoff has its own module. */
    static boolean covers(InstrumentView instrument) {
        return KINDS.contains(instrument.spec.kind())
                && !instrument.isExpired()
                && (instrument.spec.option() == null
                        || instrument.underlying() != null
                                && !instrument.underlying().isExpired());
    }

    /** The contract's point, null if it has none. */
    CurvePoint point(InstrumentView instrument) {
        return points.get(instrument);
    }

    void add(InstrumentView instrument) {
        seriesPricedAt.clear();
        // A perpetual's premium is paid as funding, so it must be proved again each day.
        int evidenceDays = instrument.spec.perpetual() == null ? rules.evidenceDays() : 1;
        points.put(instrument, new CurvePoint(rules, parties, product.baseTickMicros(), maxSpreadTicks, evidenceDays));
        contracts.add(instrument);
        resume(instrument);
    }

    void removeExpired() {
        contracts.removeIf(instrument -> !covers(instrument));
        points.keySet().retainAll(contracts);
    }

    /** Makes the next update continue from the contract's published mark. */
    void resume(InstrumentView instrument) {
        if (instrument.hasMark()) {
            resuming.add(instrument);
            seriesPricedAt.clear();
        }
    }

    boolean isActive() {
        return points.values().stream().anyMatch(point -> point.price() == null || point.isActive());
    }

    void observe(InstrumentView instrument, long venueNs) {
        point(instrument).observe(venueNs, instrument.isOpen(), stakeLots(instrument));
    }

    /** A trade in a quarter or a year counts in each of its months, and keeps their differences. */
    void addTrade(TradeView trade, long venueNs) {
        InstrumentView traded = trade.instrument();
        long priceMicros = trade.priceTicks() * product.spec.tickMicros();
        List<InstrumentView> parts = parts(traded);
        for (InstrumentView each : parts.isEmpty() ? List.of(traded) : parts) {
            CurvePoint point = point(each);
            long shapeMicros = parts.isEmpty()
                    ? 0
                    : point.price().priceMicros() - point(traded).baseline().priceMicros();
            point.addTrade(
                    trade.tradeId(),
                    new DayTrades.Trade(
                            point.baseline().scale().level(priceMicros + shapeMicros),
                            trade.quantityLots(),
                            trade.buyerAccountId(),
                            trade.sellerAccountId(),
                            point.baseline(),
                            venueNs,
                            product.market.phase() == MarketPhase.CLOSING));
        }
    }

    void correct(InstrumentView traded, Predicate<DayTrades> correction) {
        List<InstrumentView> parts = parts(traded);
        (parts.isEmpty() ? List.of(traded) : parts)
                .stream().filter(points::containsKey).forEach(each -> point(each)
                        .correct(correction));
    }

    /**
     * Prices every contract, and reports those whose price or evidence has changed.
     *
     * @param isOfFutureOrders whether nothing but orders and trades in futures has happened since the last update
     */
    void update(long venueNs, boolean isOfFutureOrders, Consumer<InstrumentView> changed) {
        if (!isOfFutureOrders) {
            indexBaselines.clear();
            seriesPricedAt.clear();
        }
        months = contracts.stream().filter(InstrumentView::isWholeMonth).toList();
        countLinkedLots();
        IndexOutlook outlook = new IndexOutlook(product, rules);
        Function<InstrumentView, Baseline> index =
                future -> indexBaselines.computeIfAbsent(future, _ -> outlook.of(future.spec));
        updateMonths(index, venueNs, changed);
        Map<InstrumentView, List<InstrumentView>> series = new LinkedHashMap<>();
        for (InstrumentView instrument : contracts) {
            if (instrument.isWholeMonth()) {
                continue;
            }
            if (instrument.spec.option() == null) {
                update(instrument, futureBaseline(instrument, index.apply(instrument)), venueNs, changed);
            } else {
                series.computeIfAbsent(instrument.underlying(), _ -> new ArrayList<>())
                        .add(instrument);
            }
        }
        for (InstrumentView future : contracts) {
            if (series.containsKey(future) && mayHaveMoved(future, series.get(future))) {
                updateOptions(series.get(future), venueNs, changed);
            }
        }
    }

    private boolean mayHaveMoved(InstrumentView future, List<InstrumentView> options) {
        CurvePrice now = point(future).price();
        CurvePrice before = seriesPricedAt.put(future, now);
        return before == null
                || before.priceMicros() != now.priceMicros()
                || before.status() != now.status()
                || options.stream().anyMatch(option -> point(option).isActive());
    }

    /** Each month follows the earlier ones. Then the far months before one with lasting evidence are drawn towards it in a straight line. */
    private void updateMonths(
            Function<InstrumentView, Baseline> index, long venueNs, Consumer<InstrumentView> changed) {
        Map<InstrumentView, CurvePrice> before = new LinkedHashMap<>();
        for (InstrumentView month : months) {
            before.put(month, point(month).price());
            update(month, afterEarlierMonths(month, index.apply(month)), venueNs, _ -> {});
        }
        List<InstrumentView> between = new ArrayList<>();
        for (InstrumentView month : months) {
            if (point(month).isLasting()) {
                for (int at = 0; at < between.size(); at++) {
                    update(
                            between.get(at),
                            towards(between.get(at), month, (at + 1.0) / (between.size() + 1)),
                            venueNs,
                            _ -> {});
                }
                between.clear();
            } else if (point(month).baseline().farYears() > 0) {
                between.add(month);
            }
        }
        months.stream()
                .filter(month -> !point(month).price().equals(before.get(month)))
                .forEach(changed);
    }

    private Baseline towards(InstrumentView month, InstrumentView leader, double share) {
        Baseline own = point(month).baseline();
        double premium = own.level() - own.indexLevel() + share * passedMove(month, own, point(leader));
        return own.following(
                own.indexLevel() + Math.clamp(premium, -own.tradeWidth(), own.tradeWidth()),
                PriceRule.NEIGHBOUR,
                leader.spec.instrumentId());
    }

    /** What a month takes of the move that another's evidence has made. On a slope, it is the same share of the price. */
    private double passedMove(InstrumentView month, Baseline own, CurvePoint leader) {
        Baseline other = leader.baseline();
        double ratio = other.indexLevel() > 0 && own.farYears() > 0 ? own.indexLevel() / other.indexLevel() : 1;
        return leader.evidenceMoveMicros() * weightFor(month, leader) * ratio;
    }

    private void update(InstrumentView instrument, Baseline baseline, long venueNs, Consumer<InstrumentView> changed) {
        CurvePoint point = point(instrument);
        CurvePrice before = point.price();
        observe(instrument, venueNs);
        MarkLimits limits = MarkLimits.of(instrument, rules, baseline, stakeLots(instrument));
        point.update(product.market.businessDay(), baseline, stakeLots(instrument), limits);
        if (resuming.remove(instrument)) {
            resumeFromMark(instrument, before == null, venueNs);
            point.update(product.market.businessDay(), baseline, stakeLots(instrument), limits);
        }
        if (!point.price().equals(before)) {
            changed.accept(instrument);
        }
    }

    /** After an outage, a quote that no publisher has seen standing at a close lasts only if it is still in the book. */
    private void resumeFromMark(InstrumentView instrument, boolean isStart, long venueNs) {
        CurvePoint point = point(instrument);
        Scale scale = point.baseline().scale();
        if (scale instanceof Scale.Volatility option) {
            scale = new Scale.Volatility(
                    OptionMarket.of(instrument, instrument.underlying().markMicros()), option.atIndex(), 0);
        }
        CurvePrice mark = instrument.curveMark();
        if (mark == null) {
            point.resume(instrument.markMicros(), scale, venueNs);
            return;
        }
        if (isStart && mark.rule() != PriceRule.OPERATOR && mark.status() != PriceStatus.UNDER_REVIEW) {
            point.quotes().inherit(mark);
        }
        CurvePrice settled = instrument.settlementEvidence(instrument.settledDay());
        boolean isCarried = settled != null
                && settled.rule() == mark.rule()
                && settled.evidenceNs() == mark.evidenceNs()
                && (mark.evidenceNs() != 0 || settled.priceMicros() == mark.priceMicros());
        point.resume(mark, scale, venueNs, isCarried && instrument.settledDay() < product.market.businessDay());
        // The core turns a silent publisher's mark doubtful when it settles on it.
        boolean sawClose =
                settled != null && (settled.status() != PriceStatus.DOUBTFUL || mark.status() == PriceStatus.DOUBTFUL);
        if (isStart && !(isCarried && sawClose)) {
            boolean keepsPremium = sawClose && instrument.spec.option() == null && instrument.spec.perpetual() == null;
            point.dropMissingQuote(keepsPremium ? settled : null, venueNs);
        }
    }

    private Baseline futureBaseline(InstrumentView future, Baseline byIndex) {

        List<InstrumentView> parts = parts(future);
        if (!parts.isEmpty()) {
            double units =
                    parts.stream().mapToLong(part -> part.spec.unitsPerLot()).sum();
            double meanMicros = parts.stream()
                    .mapToDouble(part -> point(part).price().priceMicros() * (part.spec.unitsPerLot() / units))
                    .sum();
            return byIndex.following(byIndex.scale().level(Math.round(meanMicros)), PriceRule.LEGS, 0);
        }
        for (InstrumentView month : months) {
            CurvePoint point = point(month);
            if (contains(month, future)
                    && point.price() != null
                    && point.level() != point.baseline().indexLevel()) {
                double premium = point.level() - point.baseline().indexLevel();
                return byIndex.following(byIndex.level() + premium, PriceRule.NEIGHBOUR, month.spec.instrumentId());
            }
        }
        return byIndex;
    }

    /** Each earlier month passes on the move of its own evidence, weighed against what is at stake in this one. */
    private Baseline afterEarlierMonths(InstrumentView month, Baseline byIndex) {
        double premium = 0;
        int followedId = 0;
        for (InstrumentView earlier : months.subList(0, months.indexOf(month))) {
            CurvePoint point = point(earlier);
            double moved = passedMove(month, byIndex, point);
            premium += moved;
            followedId = moved == 0 ? followedId : earlier.spec.instrumentId();
        }
        double level = byIndex.level() + Math.clamp(premium, -byIndex.tradeWidth(), byIndex.tradeWidth());
        return followedId == 0 ? byIndex : byIndex.following(level, PriceRule.NEIGHBOUR, followedId);
    }

    /** Each option proposes a price by its own evidence or by the nearest strike that has some. The surface sets the marks. */
    private void updateOptions(List<InstrumentView> options, long venueNs, Consumer<InstrumentView> changed) {
        Map<InstrumentView, CurvePrice> before = new LinkedHashMap<>();
        LeadingStrikes leaders = new LeadingStrikes(rules);
        List<InstrumentView> resumed =
                options.stream().filter(resuming::contains).toList();
        for (InstrumentView option : options) {
            before.put(option, point(option).price());
            update(
                    option,
                    Baseline.ofOption(option, point(option.underlying()), fallbackVolatility, rules),
                    venueNs,
                    _ -> {});
        }
        // The largest evidence leads. Small trades start from its volatility, or one lot would reset a strike to the
        // fallback.
        Comparator<InstrumentView> bySize =
                Comparator.comparingLong(option -> -point(option).price().lots());
        for (InstrumentView option : options.stream().sorted(bySize).toList()) {
            if (leaders.shouldLead(point(option))) {
                if (resumed.contains(option) && point(option).price().rule() == PriceRule.TRADES) {
                    resuming.add(option);
                }
                update(
                        option,
                        leaders.baseline(option, point(option).baseline(), leader -> weightFor(option, leader)),
                        venueNs,
                        _ -> {});
            }
            leaders.offer(option, point(option));
        }
        OptionSurface.mark(options, this::point, this::stakeLots);
        for (InstrumentView option : options) {
            if (!point(option).price().equals(before.get(option))) {
                changed.accept(option);
            }
        }
    }

    private double weightFor(InstrumentView follower, CurvePoint leader) {
        return rules.weight(leader.price().lots(), Math.max(rules.minLots(), stakeLots(follower)));
    }

    /** Open interest in the contract and in those that take their price from it in full, and the services' deals in its months. */
    private long stakeLots(InstrumentView instrument) {
        return instrument.openInterestLots() + linkedLots.getOrDefault(instrument, 0L);
    }

    private void countLinkedLots() {
        linkedLots.clear();
        for (InstrumentView other : contracts) {
            if (other.spec.option() == null && other.spec.perpetual() == null) {
                linkedLots.merge(other, outsideUnits.applyAsLong(other.spec) / other.spec.unitsPerLot(), Long::sum);
            }
            if (other.openInterestLots() > 0 && !other.isWholeMonth()) {
                months.stream()
                        .filter(month ->
                                other.underlying() == month || contains(other, month) || contains(month, other))
                        .forEach(month -> linkedLots.merge(month, other.openInterestLots(), Long::sum));
            }
        }
    }

    /** The months of a quarter or a year; none of anything else. */
    private List<InstrumentView> parts(InstrumentView strip) {
        InstrumentKind kind = strip.spec.kind();
        return kind == InstrumentKind.QUARTER_FUTURE || kind == InstrumentKind.YEAR_FUTURE
                ? months.stream().filter(month -> contains(strip, month)).toList()
                : List.of();
    }

    /** Whether all fixing days of one contract are also those of another. */
    static boolean contains(InstrumentView outer, InstrumentView inner) {
        return outer.spec.perpetual() == null
                && outer.spec.firstFixingDay() <= inner.spec.firstFixingDay()
                && inner.spec.lastFixingDay() <= outer.spec.lastFixingDay();
    }
}
