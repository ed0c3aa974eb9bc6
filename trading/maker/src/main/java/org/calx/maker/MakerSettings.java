package org.calx.maker;

import java.util.List;

/**
 * What a maker's trader sets.
 *
 * @param products codes of the products whose options are quoted; one currency
 * @param lots of a quote, 1 or above
 * @param levelShift added to all volatilities, 0.01 for a point
 * @param skewShift added to a volatility for each unit of the logarithm of strike over forward
 * @param inventory how quotes answer to vega that is held
 * @param leastHalfTicks distance of a quote from the value, in halves of a tick, at least
 * @param hedgeCost added to the distance for each lot of delta that a quote would bring: so many halves of the future's spread
 * @param slackTicks how much further from the value than wanted a quote may stand before it is replaced
 * @param widestSpreadTicks a future's book with a wider spread has no mid: then its mark counts
 * @param hedgeBandLots delta of a month that is left unhedged, lots of the future
 * @param hedgeSlipTicks how far beyond the best price a hedge may trade
 * @param mostCommands most bids and offers that are changed in one decision
 * @param limits and what is done when they are broken
 * @param tactics what goes beyond the plain maker
 */
public record MakerSettings(
        List<String> products,
        long lots,
        double levelShift,
        double skewShift,
        InventoryQuotes inventory,
        int leastHalfTicks,
        double hedgeCost,
        long slackTicks,
        long widestSpreadTicks,
        double hedgeBandLots,
        long hedgeSlipTicks,
        int mostCommands,
        List<Limit> limits,
        Tactics tactics) {

    /** @throws IllegalArgumentException outside the ranges */
    public MakerSettings {
        products = List.copyOf(products);
        limits = List.copyOf(limits);
        if (products.isEmpty()
                || lots < 1
                || !Double.isFinite(levelShift + skewShift)
                || leastHalfTicks < 0
                || !(hedgeCost >= 0)
                || slackTicks < 0
                || widestSpreadTicks < 1
                || !(hedgeBandLots >= 0)
                || hedgeSlipTicks < 0
                || mostCommands < 2) {
            throw new IllegalArgumentException("a maker's settings are out of range");
        }
    }

    /** The same with quotes at another distance. */
    public MakerSettings withDistance(InventoryQuotes newInventory, int newLeastHalfTicks, double newHedgeCost) {
        return new MakerSettings(
                products,
                lots,
                levelShift,
                skewShift,
                newInventory,
                newLeastHalfTicks,
                newHedgeCost,
                slackTicks,
                widestSpreadTicks,
                hedgeBandLots,
                hedgeSlipTicks,
                mostCommands,
                limits,
                tactics);
    }

    /** Lots of an option beyond which nothing is quoted that would add to them. */
    long mostHeldLots() {
        return (long) limits.stream()
                .filter(Limit::isOfOneOption)
                .mapToDouble(Limit::most)
                .min()
                .orElse(Long.MAX_VALUE / 2);
    }

    /**
     * Ten lots a quote, from the value at least one and a half ticks and what its hedge costs; hedged from three lots of delta on; stops at 200
     * lots of an option and 2,000 of vega.
     */
    public static MakerSettings usual(List<String> products) {
        return new MakerSettings(
                products,
                10,
                0,
                0,
                InventoryQuotes.USUAL,
                3,
                1,
                1,
                20,
                3,
                2,
                200,
                List.of(
                        new Limit(Limit.Kind.POSITION, 200, Limit.Action.STOP),
                        new Limit(Limit.Kind.DELTA, 100, Limit.Action.CANCEL),
                        new Limit(Limit.Kind.VEGA, 2_000, Limit.Action.STOP),
                        new Limit(Limit.Kind.LOSS, 250_000, Limit.Action.FLATTEN),
                        new Limit(Limit.Kind.AGE, 2_000, Limit.Action.CANCEL)),
                Tactics.NONE);
    }
}
