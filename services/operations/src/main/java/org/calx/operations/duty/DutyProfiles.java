package org.calx.operations.duty;

import java.util.concurrent.TimeUnit;
import org.calx.model.MakerDuty;

/** Duties as exchanges have them, to begin with: all but the widest spread, which depends on the product. */
public final class DutyProfiles {
    private static final int SHARE_80 = 8_000;

    private DutyProfiles() {}

    /**
     * Options as a primary market maker of Hong Kong's index options owes them: in 100 of the 238 series around the money, for 90 % of the time; 70 % of
     * the requests within 20 seconds, shown for 20. There a whole month counts, here each date.
     *
     * @see <a href="https://www.hkex.com.hk/Products/Listed-Derivatives/Market-Maker-Program/Primary-Market-Maker-Program">the table</a>
     */
    public static MakerDuty hongKongOptions(int accountId, int productId, int spreadBps, int tier) {
        long twentySeconds = TimeUnit.SECONDS.toNanos(20);
        return new MakerDuty(
                accountId,
                productId,
                true,
                7,
                17,
                100,
                7,
                0,
                spreadBps,
                9_000,
                7_000,
                twentySeconds,
                twentySeconds,
                0,
                0,
                0,
                tier);
    }

    /**
     * Futures as makers on mainland Chinese exchanges owe them, where each agreement has its own numbers: 10 lots for 80 % of the time, and 80 % of
     * the requests within 10 seconds.
     */
    public static MakerDuty chineseFutures(int accountId, int productId, int months, long spreadTicks, int tier) {
        return new MakerDuty(
                accountId,
                productId,
                false,
                months,
                0,
                0,
                10,
                spreadTicks,
                0,
                SHARE_80,
                SHARE_80,
                TimeUnit.SECONDS.toNanos(10),
                0,
                0,
                0,
                0,
                tier);
    }
}
