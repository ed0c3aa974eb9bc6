package org.calx.view;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntSupplier;
import org.calx.annotation.Internal;
import org.calx.api.event.ExchangeEvent.HaltSet;
import org.calx.margin.ProductCharges;
import org.calx.margin.SpreadCharges;
import org.calx.model.BlockRules;
import org.calx.model.ClearingOrder.PublishIndexState;
import org.calx.model.ClearingOrder.SetPriceWidths;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.model.FeeTier;
import org.calx.model.MarginCharges;
import org.calx.model.MarginPolicy;
import org.calx.model.MarketGuards;
import org.calx.model.MatchingRules;
import org.calx.model.PriceRule;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RiskRules;

/** A product with its index and its present parameters. */
public final class ProductView {
    /** What was defined. */
    public final ProductSpec spec;

    /** Its market. */
    public final MarketView market;

    /** The values of its index. */
    public final FixingHistory fixings = new FixingHistory();

    private final Map<Integer, FeeTier> feeTiers = new ConcurrentSkipListMap<>();
    private final IntSupplier protocolVersion;
    private volatile ProductParameters parameters;
    private volatile RiskRules riskRules;
    private volatile MarginPolicy policy;
    private volatile MarketGuards guards;
    private volatile BlockRules blockRules;
    private volatile MatchingRules matchingRules;
    private volatile SpreadCharges spreads = SpreadCharges.NONE;
    private volatile HaltSet halt;
    private volatile int paymentDays;
    private volatile long curveSetNs = Long.MIN_VALUE / 2;
    volatile SetStressMargin stressMargin;
    volatile SetPriceWidths priceWidths;
    volatile PublishIndexState indexState = PublishIndexState.NONE;

    ProductView(ProductSpec spec, MarketView market, IntSupplier protocolVersion) {
        this.protocolVersion = protocolVersion;
        this.spec = spec;
        this.market = market;
        stressMargin = SetStressMargin.none(spec.productId());
        priceWidths = SetPriceWidths.defaults(spec.productId());
        riskRules = RiskRules.defaults(spec.productId());
        policy = MarginPolicy.defaults(spec.productId());
        guards = MarketGuards.none(spec.productId());
        blockRules = BlockRules.none(spec.productId());
        matchingRules = MatchingRules.priceTime(spec.productId());
    }

    /** Notes a contract's mark as a sign of the publisher's life, unless an operator may have set it. */
    void noteMark(InstrumentView instrument) {
        if (instrument.curveMark() != null
                && instrument.curveMark().rule() != PriceRule.OPERATOR
                && instrument.isMarkAgeKnown()) {
            curveSetNs = Math.max(curveSetNs, instrument.markSetNs());
        }
    }

    /** Whether the curve has marked any of its contracts within {@code staleNs} of log time. */
    public boolean hasFreshCurve(long nowNs, long staleNs) {
        return nowNs - curveSetNs <= staleNs;
    }

    /** Whether the product follows the rules that came with a protocol version. */
    public boolean follows(ProtocolVersion version) {
        return protocolVersion.getAsInt() >= version.number();
    }

    void setHalt(HaltSet newHalt) {
        halt = newHalt;
    }

    /** The operator's halt of all its instruments, null for none; may be read by any thread. */
    public HaltSet halt() {
        return halt;
    }

    void setParameters(ProductParameters newParameters) {
        parameters = newParameters;
    }

    /** Its parameters, null before they are set; may be read by any thread. */
    public ProductParameters parameters() {
        return parameters;
    }

    /** The ticks in a {@link ProductParameters#baseTicks base tick}; 1 before the parameters are set. */
    @Internal
    public int baseTicks() {
        return parameters == null ? 1 : parameters.baseTicks();
    }

    /** The tick that settings and tolerances count, in micros per unit. */
    @Internal
    public long baseTickMicros() {
        return baseTicks() * spec.tickMicros();
    }

    /** The magnitude of a future's price, and at least its floor price, so that margin as a share of it does not vanish at 0. */
    public long marginedPriceMicros(InstrumentView future, long priceMicros) {
        long floorMicros = parameters == null ? 0 : parameters.floorPriceMicros(future.spec, spec.tickMicros());
        return Math.max(Math.abs(priceMicros), floorMicros);
    }

    void setFeeTier(FeeTier fees) {
        feeTiers.put(fees.tier(), fees);
    }

    /** What its tiers pay, by tier; may be read by any thread. */
    public Map<Integer, FeeTier> feeTiers() {
        return feeTiers;
    }

    /** What an account of this tier pays by now; its parameters must have been set. */
    public FeeTier fees(int tier) {
        long maker = parameters.makerFeeMicrosPerLot();
        long taker = parameters.takerFeeMicrosPerLot();
        FeeTier own = feeTiers.getOrDefault(tier, new FeeTier(spec.productId(), tier, maker, taker));
        return new FeeTier(
                spec.productId(),
                tier,
                Math.min(maker, own.makerFeeMicrosPerLot()),
                Math.min(taker, own.takerFeeMicrosPerLot()));
    }

    void setGuards(MarketGuards newGuards) {
        guards = newGuards;
    }

    /** How its market is protected beside its parameters; may be read by any thread. */
    public MarketGuards guards() {
        return guards;
    }

    void setBlockRules(BlockRules newRules) {
        blockRules = newRules;
    }

    /** Which trades agreed outside the book are cleared in it; may be read by any thread. */
    public BlockRules blockRules() {
        return blockRules;
    }

    void setMatchingRules(MatchingRules newRules) {
        matchingRules = newRules;
    }

    /** How its resting orders share what comes in; may be read by any thread. */
    public MatchingRules matchingRules() {
        return matchingRules;
    }

    void setRiskRules(RiskRules newRules) {
        riskRules = newRules;
    }

    /** Its risk rules: the defaults before they are set. */
    public RiskRules riskRules() {
        return riskRules;
    }

    void setMarginCharges(MarginCharges newCharges) {
        spreads = new SpreadCharges(newCharges);
    }

    void setMarginPolicy(MarginPolicy newPolicy) {
        policy = newPolicy;
    }

    /** How its margin is computed: the defaults before it is set. */
    public MarginPolicy policy() {
        return policy;
    }

    /** Its charges by tiers and deliveries. */
    public SpreadCharges spreadCharges() {
        return spreads;
    }

    /** What it charges beyond scanning risk; its parameters must have been set. */
    public ProductCharges charges() {
        return ProductCharges.of(parameters.calendarChargeMicros(), riskRules, spreads, policy);
    }

    void setPaymentDays(int days) {
        paymentDays = days;
    }

    /** Calendar days after a business date from which what its settlement has brought can be paid out; 0 for at once. */
    public int paymentDays() {
        return paymentDays;
    }

    /** The price moves that its holders must be able to pay for; none before they are set. */
    public SetStressMargin stressMargin() {
        return stressMargin;
    }

    /** Its widths as shares of the price; the defaults before they are set. */
    public SetPriceWidths priceWidths() {
        return priceWidths;
    }

    /** What the index has last published between fixings. */
    public PublishIndexState indexState() {
        return indexState;
    }

    /** What the prices since the last fixing give, in micros per unit; 0 if the last fixing is the newest value. */
    public long indicativeMicros() {
        PublishIndexState state = indexState;
        return state.indicativeMicros() == 0
                        || fixings.last()
                                .map(last -> last.fixing().day() >= state.day())
                                .orElse(false)
                ? 0
                : state.indicativeMicros();
    }
}
