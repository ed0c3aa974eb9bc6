package org.calx.view.internal;

import org.calx.view.InstrumentView;

/** Which contracts the venue's own programs leave alone until a customer uses them. */
public final class FarContracts {
    private static final int NEAR_DAYS = 366;

    private FarContracts() {}

    /** Whether the contract's period starts more than a year after the business date. */
    public static boolean isFar(InstrumentView instrument) {
        return instrument.spec.firstFixingDay() - instrument.product.market.businessDay() > NEAR_DAYS;
    }
}
