package org.calx.service.internal.tax;

import java.util.Locale;
import java.util.Optional;
import org.calx.service.Invoice;
import org.calx.service.method.ApiException;
import org.calx.service.method.Field;

/** Who an account is on its invoices. Its country and tax number decide its tax. */
public record BillingDetails(
        @Field(value = "The registered name.", min = 1, max = 200)
        String name,

        @Field(value = "Street, postcode and city.", min = 1, max = 400)
        String address,

        @Field(value = "Where it is established, by ISO 3166, such as FR.", min = 2, max = 2)
        String country,

        @Field(value = "A business's VAT or tax number. Without one, the account is taxed as a consumer.", max = 40)
        Optional<String> taxId) {

    /**
     * The same as it is stored.
     *
     * @throws ApiException naming the field that is wrong
     */
    BillingDetails checked() {
        TaxStatus status = status();
        if (!TaxStatus.isCountry(status.country())) {
            throw ApiException.invalid("country", "must be a code of ISO 3166, such as FR, GB or GR");
        }
        if (status.inEu() && status.hasTaxId() && !status.hasEuVatNumber()) {
            throw ApiException.invalid(
                    "tax_id",
                    "must be a complete VAT number that begins with " + status.prefix()
                            + "; leave it out if you have none");
        }
        return new BillingDetails(
                text("name", name),
                text("address", address),
                country.strip().toUpperCase(Locale.ROOT),
                Optional.of(status.taxId()).filter(_ -> status.hasTaxId()).map(id -> text("tax_id", id)));
    }

    private static String text(String field, String value) {
        if (value.isBlank() || !value.codePoints().allMatch(XmlText::isAllowed)) {
            throw ApiException.invalid(field, "must be text, without control characters");
        }
        return value.strip();
    }

    TaxStatus status() {
        return TaxStatus.of(country, taxId.orElse(""));
    }

    /** As a paper names it. */
    public Invoice.Party party() {
        return new Invoice.Party(
                name, taxId, Optional.of(address), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
