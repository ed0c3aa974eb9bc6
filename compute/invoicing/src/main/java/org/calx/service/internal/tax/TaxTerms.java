package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * How a charge is taxed. It is fixed when the charge is booked, and a paper holds only charges with the same terms.
 *
 * @param bps the rate, in hundredths of a percent
 * @param buyer {@link TaxStatus#UNKNOWN} unless the tax rests on it; only its country if tax is charged
 */
public record TaxTerms(Category category, long bps, TaxStatus seller, TaxStatus buyer) {
    /** For a payout statement, and for all charges of a venue that states no tax. */
    public static final TaxTerms NONE = flat(0);

    static final int RATE_DIGITS = 4;
    private static final long WHOLE_BPS = 10_000;

    /** Why a charge has its rate. */
    public enum Category {
        /** The venue has declared no role, so one rate applies to everyone. */
        FLAT(""),
        STANDARD(""),
        REVERSE_CHARGE("Reverse charge: the recipient accounts for the VAT (Article 196 of Directive 2006/112/EC)."),
        ABROAD("Not subject to VAT in the seller's country, because the customer is established abroad."),
        UNREGISTERED("No VAT is charged, because the seller has given no tax number."),
        UNKNOWN_RATE("The VAT of the seller's country is not stated. Ask the seller for a tax invoice."),
        NO_SUPPLY("Not subject to VAT: these amounts are compensation, or stay within one party.");

        /** What a paper says in place of a rate. */
        final String note;

        Category(String note) {
            this.note = note;
        }
    }

    static TaxTerms flat(long bps) {
        return new TaxTerms(Category.FLAT, bps, TaxStatus.UNKNOWN, TaxStatus.UNKNOWN);
    }

    /** An amount without the tax that it includes. */
    public Net netOf(Gross gross) {
        return new Net(gross.micros() - taxIn(gross.micros()));
    }

    /** The tax in an amount that includes it, rounded half away from zero, in the amount's unit. */
    long taxIn(long gross) {
        return share(gross, bps);
    }

    /** The tax in an amount, in micros. */
    public long taxMicros(Gross gross) {
        return gross.taxMicros(netOf(gross));
    }

    /** The part of an amount by which the tax of these terms exceeds that of others on the same net price; negative if it is less. */
    public long excessOver(TaxTerms others, Gross gross) {
        return share(gross.micros(), bps - others.bps);
    }

    private long share(long gross, long partBps) {
        return BigDecimal.valueOf(gross)
                .multiply(BigDecimal.valueOf(partBps))
                .divide(BigDecimal.valueOf(WHOLE_BPS + bps), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    /** The rate that a charge on these terms includes. */
    public TaxRate included() {
        return new TaxRate(bps);
    }

    /** Whether a paper on these terms may name this buyer. Within the seller's country, its tax number makes no difference. */
    boolean fitsBuyer(TaxStatus named) {
        boolean isDomestic = category == Category.STANDARD && buyer.country().equals(seller.country());
        return isDomestic
                ? named.country().equals(buyer.country())
                : buyer.equals(TaxStatus.UNKNOWN) || buyer.equals(named);
    }

    /** Such as 0.19. */
    public BigDecimal rate() {
        return BigDecimal.valueOf(bps, RATE_DIGITS).stripTrailingZeros();
    }

    /** Such as 19. */
    public BigDecimal percent() {
        return rate().movePointRight(2);
    }

    /** As it is stored. Equal terms have equal texts. */
    public String encode() {
        return String.join(
                "\t",
                category.name(),
                Long.toString(bps),
                seller.country(),
                seller.taxId(),
                buyer.country(),
                buyer.taxId());
    }

    /** Reads what {@link #encode} wrote. */
    public static TaxTerms decode(String text) {
        String[] parts = text.split("\t", -1);
        return new TaxTerms(
                Category.valueOf(parts[0]),
                Long.parseLong(parts[1]),
                new TaxStatus(parts[2], parts[3]),
                new TaxStatus(parts[4], parts[5]));
    }
}
