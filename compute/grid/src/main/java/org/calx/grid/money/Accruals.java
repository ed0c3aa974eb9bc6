package org.calx.grid.money;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** The value of usage that is reported, and waits for its dispute window to end. */
public final class Accruals {
    private Accruals() {}

    /** What a lease will be billed for that usage, unless it is disputed or lowered. */
    public static long micros(Lease lease) {
        long priceSeconds = 0;
        for (Map.Entry<Long, Long> term : lease.pricesMicros.entrySet()) {
            long fromS = Math.max(term.getKey(), lease.settledS);
            long toS = Objects.requireNonNullElse(lease.pricesMicros.higherKey(term.getKey()), lease.endS);
            for (Placement placement : fromS < toS ? lease.placements : List.<Placement>of()) {
                // A buyer whose lease was bought in, or resumed, at a lower price pays that.
                long priceMicros = placement.costMicros == null || lease.origin == Lease.Origin.RESALE
                        ? term.getValue()
                        : Math.min(term.getValue(), placement.costMicros);
                priceSeconds += priceMicros * placement.usage.sum(fromS, toS);
            }
        }
        return Math.min(lease.heldMicros, priceSeconds / Amounts.HOUR_S);
    }
}
