package org.calx.bench.core;

import java.lang.management.ManagementFactory;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/** The heap that a venue's orders and instruments take: what is still used after collections, less a small venue's. */
public final class CoreMemory {
    private static final int ORDERS = 1_000_000;
    private static final int INSTRUMENTS = 10_000;
    private static final int ACCOUNTS = 64;
    private static final int FEW = 8;
    private static final int MID_TICKS = 250;
    private static final int DEPTH_TICKS = 200;

    private CoreMemory() {}

    /** Bytes of each of a million resting orders. */
    public static double ofOrder() {
        long before = used();
        CoreVenue small = new CoreVenue(limits(FEW, FEW));
        long ofSmall = used() - before;
        CoreVenue venue = new CoreVenue(limits(FEW, ORDERS));
        for (int i = 0; i < ORDERS; i++) {
            Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
            int ticks = MID_TICKS - side.sign() * (1 + i / FEW % DEPTH_TICKS);
            venue.enter(1 + i % ACCOUNTS, 1 + i % FEW, side, ticks, 1);
        }
        double bytes = (double) (used() - before - 2 * ofSmall) / ORDERS;
        return keep(small, venue, bytes);
    }

    /** Bytes of each of 10,000 instruments with marks and risk arrays, in which nobody trades. */
    public static double ofInstrument() {
        long before = used();
        CoreVenue small = new CoreVenue(limits(FEW, FEW));
        long ofSmall = used() - before;
        CoreVenue venue = new CoreVenue(limits(INSTRUMENTS, FEW));
        double bytes = (double) (used() - before - 2 * ofSmall) / (INSTRUMENTS - FEW);
        return keep(small, venue, bytes);
    }

    private static VenueLimits limits(int instruments, int orders) {
        return new VenueLimits(ACCOUNTS, instruments, orders, ORDERS / FEW, 10_000, 4_096, 1_024);
    }

    /** Both venues are used after the measurement, so that neither is collected before. */
    private static double keep(CoreVenue small, CoreVenue venue, double bytes) {
        return small.audit() + venue.audit() > 0 ? bytes : Double.NaN;
    }

    private static long used() {
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
