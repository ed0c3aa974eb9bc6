package org.calx.maker.flow;

/** The recent flow in all futures and options of a product. It fades by events, not by time, so it suits busy and quiet markets alike. */
public final class ProductFlow {
    private static final double OPTION_ORDER_KEPT = 0.9;
    private static final double FUTURE_EVENT_KEPT = 0.97;
    private static final long BURST_NS = 10_000_000;

    private final double optionOrderKept;
    private double volatilityDemand;
    private double directionDemand;
    private double futureOrders;
    private double futureTrades;
    private long lastNs;
    private int lastOptionId;
    private int burst;

    public ProductFlow() {
        this(OPTION_ORDER_KEPT);
    }

    ProductFlow(double optionOrderKept) {
        this.optionOrderKept = optionOrderKept;
    }

    /** @param imbalance of {@link TopOfBook#takeImbalance} */
    public void addFutureQuotes(double imbalance) {
        if (imbalance != 0) {
            // An order that is placed and cancelled adds at most as much as any other, whatever its size.
            futureOrders = FUTURE_EVENT_KEPT * futureOrders + Math.clamp(imbalance, -1, 1);
        }
    }

    /** @param lots negative if the aggressor sold */
    public void addFutureTrade(long lots) {
        futureTrades = FUTURE_EVENT_KEPT * futureTrades + lots;
    }

    /** Sets the order's factors that depend on the flow before it, and then adds it to that flow (Bollen and Whaley, 2004). */
    public void addOptionOrder(FlowOrder order, int optionId, double lots, double delta) {
        double direction = order.sign * Math.signum(delta);
        burst = order.timeNs - lastNs > BURST_NS ? 0 : burst + (optionId == lastOptionId ? 0 : 1);
        order.set(Factor.BURST, burst);
        order.set(Factor.VOLATILITY_DEMAND, order.sign * volatilityDemand);
        order.set(Factor.DIRECTION_DEMAND, direction * directionDemand);
        order.set(Factor.FUTURE_ORDERS, direction * futureOrders);
        order.set(Factor.FUTURE_TRADES, direction * futureTrades);
        volatilityDemand = optionOrderKept * volatilityDemand + order.sign * lots * Math.abs(delta) / 2;
        directionDemand = optionOrderKept * directionDemand + order.sign * lots * delta / 2;
        lastNs = order.timeNs;
        lastOptionId = optionId;
    }
}
