package org.calx.acceptance.simulator.venue.rent;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** Counts a lease's unit-seconds, and prices them. */
public final class Hours {
    static final long HOUR_S = 3_600;
    static final long DAY_S = 24 * HOUR_S;

    private Hours() {}

    /** Returns the cost of unit-seconds at an hourly price, rounded towards 0. */
    public static long costMicros(long priceMicros, long unitS) {
        return Math.multiplyExact(priceMicros, unitS) / HOUR_S;
    }

    static long overlapS(long fromS, long toS, long otherFromS, long otherToS) {
        return Math.max(0, Math.min(toS, otherToS) - Math.max(fromS, otherFromS));
    }

    /** Sums, over the steps of a timeline, each value times a measure of its part of an interval. */
    static long weigh(NavigableMap<Long, ? extends Number> steps, long fromS, long toS, LongBinaryOperator measure) {
        long sum = 0;
        for (Map.Entry<Long, ? extends Number> step : steps.entrySet()) {
            long startS = Math.max(fromS, step.getKey());
            long endS = Math.min(toS, Objects.requireNonNullElse(steps.higherKey(step.getKey()), toS));
            if (startS < endS) {
                sum += step.getValue().longValue() * measure.applyAsLong(startS, endS);
            }
        }
        return sum;
    }

    static long usedUnitS(Placement placement, long fromS, long toS) {
        return weigh(placement.usage.steps, fromS, toS, (startS, endS) -> endS - startS);
    }

    /** Returns the reported unit-seconds of an interval. */
    public static long usedUnitS(Lease lease, long fromS, long toS) {
        return lease.placements.stream()
                .mapToLong(placement -> usedUnitS(placement, fromS, toS))
                .sum();
    }

    /** Returns the reported unit-seconds of an interval that have a price. */
    public static long billedUnitS(Lease lease, long fromS, long toS) {
        NavigableMap<Long, Long> isPriced = new TreeMap<>(lease.pricesMicros);
        isPriced.replaceAll((_, priceMicros) -> Math.min(priceMicros, 1));
        return weigh(isPriced, fromS, toS, (startS, endS) -> usedUnitS(lease, startS, endS));
    }

    static long missingUnitS(Lease lease, long fromS, long toS) {
        return Math.max(0, lease.units * (toS - fromS) - usedUnitS(lease, fromS, toS));
    }

    /** Returns the buyer's rent for all of an interval, without the units that its other leases pay for. */
    public static long rentMicros(Lease lease, long fromS, long toS) {
        return Math.ceilDiv(
                weigh(lease.pricesMicros, fromS, toS, (startS, endS) -> boughtUnitS(lease, startS, endS)), HOUR_S);
    }

    private static long boughtUnitS(Lease lease, long fromS, long toS) {
        long unitS = lease.units * (toS - fromS);
        for (Placement placement : lease.placements) {
            unitS -= placement.draws.stream()
                    .mapToLong(draw ->
                            draw.units() * overlapS(fromS, Math.min(toS, placement.toS), draw.fromS(), draw.toS()))
                    .sum();
        }
        return unitS;
    }

    /** The buyer's price at a time, or its first one before the start. */
    public static long priceMicros(Lease lease, long atS) {
        return Objects.requireNonNullElse(lease.pricesMicros.floorEntry(atS), lease.pricesMicros.firstEntry())
                .getValue();
    }
}
