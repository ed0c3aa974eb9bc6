package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.util.Locale;
import org.calx.service.Invoice;
import org.calx.service.method.Field;

/** What a VAT return and the list of reverse-charged sales need to know of a paper. */
public record PaperTax(
        @Field("The paper's series and its place in it.") String number,
        @Field("To whom it was issued.") int accountId,

        @Field(
                value = "What it is to the venue; `none` for a payout statement or a provider's own sale.",
                values = {"sale", "purchase", "none"})
        String side,

        @Field("Why it has its rate, such as `standard`, `reverse_charge` or `abroad`.")
        String category,

        @Field("Of that account; empty if it is not known.") String country,

        @Field("Its tax number, if the tax rests on that; else empty.")
        String taxId,

        @Field("Such as 0.19.") BigDecimal rate,
        @Field("Of both amounts.") String currency,
        @Field("Without VAT; negative in a credit note.") BigDecimal net,
        @Field("The VAT.") BigDecimal tax) {
    /** The side of a paper that is in no return of the venue. */
    public static final String NO_SIDE = "none";

    static final PaperTax EXAMPLE = new PaperTax(
            "RENT-000001",
            1,
            "sale",
            "reverse_charge",
            "FR",
            "FR32123456789",
            BigDecimal.ZERO,
            "EUR",
            BigDecimal.TEN,
            BigDecimal.ZERO);

    static PaperTax of(StoredPaper paper) {
        TaxTerms terms =
                paper.particulars().map(each -> TaxTerms.decode(each.terms())).orElse(TaxTerms.NONE);
        boolean isPurchase = paper.series() == PaperSeries.SELFBILL;
        boolean isOwn = paper.series() != PaperSeries.PAYOUT && paper.supplierId() == 0;
        TaxStatus party = isPurchase ? terms.seller() : terms.buyer();
        Invoice content = paper.content();
        return new PaperTax(
                paper.number(),
                paper.accountId(),
                isPurchase ? "purchase" : isOwn ? "sale" : NO_SIDE,
                terms.category().name().toLowerCase(Locale.ROOT),
                party.country().isEmpty()
                        ? paper.particulars().map(each -> each.to().country()).orElse("")
                        : party.country(),
                party.taxId(),
                content.rate(),
                content.currency(),
                content.net(),
                content.tax());
    }
}
