package org.calx.service.internal.tax;

import org.calx.model.Currency;

/**
 * A charge as it goes onto a paper.
 *
 * @param unit of the quantity, such as {@code GPU-hour}; empty for none
 * @param unitS the quantity, in 3,600ths of the unit
 * @param micros with the tax; negative for a refund
 */
public record TaxEntry(Heading heading, String item, String unit, long unitS, long micros) {
    /**
     * What all entries of a paper share.
     *
     * @param accountId the addressee
     * @param supplierId the provider in whose name the venue issues it; 0 for the venue's own
     */
    public record Heading(
            int accountId, PaperSeries series, Currency currency, int supplierId, TaxTerms terms, Posting posting) {}

    /** Where the books take an entry's gross amount from, and where its net amount goes. */
    public enum Posting {
        /** It is not the venue's own business. */
        NONE(null, null),
        SALE(TaxAccount.UNSETTLED_RENT, TaxAccount.RENT),
        PURCHASE(TaxAccount.UNSETTLED_RENT, TaxAccount.PROVIDER_RENT),
        /** Hours that the venue buys during its outage, and pays out of its commissions. */
        OUTAGE(TaxAccount.COMMISSIONS, TaxAccount.COMMISSIONS),
        FEE(TaxAccount.FEES, TaxAccount.FEES),
        COMMISSION(TaxAccount.COMMISSIONS, TaxAccount.COMMISSIONS),
        /** A venue without a role owes the tax that it states on rent, although the provider gets that rent. */
        UNCOVERED(TaxAccount.UNCOVERED_TAX, TaxAccount.UNCOVERED_TAX);

        final TaxAccount gross;
        final TaxAccount net;

        Posting(TaxAccount gross, TaxAccount net) {
            this.gross = gross;
            this.net = net;
        }

        /** This one, unless the venue states no tax and so has nothing to post. */
        public Posting under(TaxTerms terms) {
            return terms.equals(TaxTerms.NONE) ? NONE : this;
        }
    }

    /** An entry without a quantity. */
    public TaxEntry(Heading heading, String item, long micros) {
        this(heading, item, "", 0, micros);
    }
}
