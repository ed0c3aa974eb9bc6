package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The rate of VAT that a price or an amount includes. All results are rounded half away from zero.
 *
 * @param bps in hundredths of a percent
 */
public record TaxRate(long bps) {
    /** The rate of a net amount. */
    public static final TaxRate ZERO = new TaxRate(0);

    private static final long WHOLE_BPS = 10_000;

    /** Returns a deal's stored rate. A deal of release 0.6 or earlier has null, and its whole price counts as its value. */
    public static TaxRate ofDeal(Long bps) {
        return bps == null ? ZERO : new TaxRate(bps);
    }

    /** Takes this tax out of an amount. */
    public long netMicros(long grossMicros) {
        return convertMicros(grossMicros, ZERO);
    }

    /** Adds this tax to an amount. */
    public long grossMicros(long netMicros) {
        return ZERO.convertMicros(netMicros, this);
    }

    /** Replaces this tax in an amount with another, so that its net value stays. */
    public long convertMicros(long grossMicros, TaxRate other) {
        if (bps == other.bps) {
            return grossMicros;
        }
        return BigDecimal.valueOf(grossMicros)
                .multiply(BigDecimal.valueOf(WHOLE_BPS + other.bps))
                .divide(BigDecimal.valueOf(WHOLE_BPS + bps), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /** Such as 19. */
    public BigDecimal percent() {
        return TaxTerms.flat(bps).percent();
    }
}
