package org.calx.service.internal.tax;

/** The kinds of papers, in the order in which they are issued. Numbers begin with these names. */
public enum PaperSeries {
    /** What is on a buyer's bill. */
    RENT,
    /** Certificates, and what a seller adds to rent that it has sold at a loss. */
    OTHER,
    /** A seller's earnings. It is no tax document. */
    PAYOUT,
    COMMISSION,
    /** The provider's invoice to a venue that is principal, which the venue writes for it. */
    SELFBILL,
    FEES;

    static final String CREDIT_NOTES = "-CN";

    String title(boolean isCredit) {
        return switch (this) {
            case PAYOUT -> "Payout statement";
            case SELFBILL -> isCredit ? "Self-billed credit note" : "Self-billed invoice";
            default -> isCredit ? "Credit note" : "Invoice";
        };
    }
}
