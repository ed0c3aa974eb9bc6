package org.calx.service.internal.tax;

/** The accounts of the books to which charges and their tax are posted. The records' chart has constants of the same names. */
public enum TaxAccount {
    OUTPUT_TAX,
    INPUT_TAX,
    UNCOVERED_TAX,
    PROVIDER_TAX,
    UNSETTLED_RENT,
    RENT,
    PROVIDER_RENT,
    FEES,
    COMMISSIONS,
    ROUNDING
}
