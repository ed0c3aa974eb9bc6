package org.calx.acceptance.simulator.venue.rent;

import java.util.Map;
import org.calx.grid.state.Document;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;

/** Takes VAT out of amounts and adds it, to the nearest micro, without the product's arithmetic. */
public final class Vat {
    private Vat() {}

    /** Returns the rate that a lease's or a contract's prices include.  */
    static long includedBps(Document deal) {
        Long bps = deal instanceof Lease lease ? lease.taxBps : ((FirmContract) deal).taxBps;
        return bps == null ? 0 : bps;
    }

    /** Returns an amount at a deal's prices without tax. */
    public static long netMicros(Document deal, long micros) {
        return convertMicros(micros, includedBps(deal), 0);
    }

    /** Returns a net amount at a deal's prices. */
    static long grossMicros(Document deal, long micros) {
        return convertMicros(micros, 0, includedBps(deal));
    }

    /** Returns the tax above a lease's own rate at which its hours after a time were bought. */
    public static long addedMicros(Lease lease, long afterS) {
        long micros = 0;
        long toS = lease.endS;
        for (Map.Entry<Long, Long> rate : lease.heldTaxBps.descendingMap().entrySet()) {
            long fromS = Math.min(toS, Math.max(afterS, rate.getKey()));
            long rentMicros = Hours.rentMicros(lease, fromS, toS);
            micros += convertMicros(rentMicros, includedBps(lease), rate.getValue()) - rentMicros;
            toS = fromS;
        }
        return micros;
    }

    /** Returns an amount at a lease's prices with the tax at which its next hours are bought. */
    public static long atLatestRateMicros(Lease lease, long micros) {
        return lease.heldTaxBps.isEmpty()
                ? micros
                : convertMicros(
                        micros, includedBps(lease), lease.heldTaxBps.lastEntry().getValue());
    }

    /** Returns the tax that a lease was charged because its buyer's rate rose after the hours were bought. */
    public static long lateMicros(Lease lease) {
        long heldMicros = addedMicros(lease, lease.startS) - addedMicros(lease, lease.settledS);
        return Math.max(0, lease.addedTaxMicros - heldMicros);
    }

    /** Returns the amount that has the same net value at another rate. */
    static long convertMicros(long micros, long fromBps, long toBps) {
        return nearest(Math.multiplyExact(micros, ShownTerms.WHOLE_BPS + toBps), ShownTerms.WHOLE_BPS + fromBps);
    }

    /** Divides, and rounds half away from zero. */
    static long nearest(long dividend, long divisor) {
        return Long.signum(dividend) * ((Math.abs(dividend) + divisor / 2) / divisor);
    }
}
