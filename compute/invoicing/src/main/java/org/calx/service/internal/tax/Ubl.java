package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.Optional;
import org.calx.service.Invoice;

/** A paper in UBL 2.1, by the rules of EN 16931. Elements stand in the order of UBL's schema. */
final class Ubl {
    private static final String DOCUMENT = """
            <?xml version="1.0" encoding="UTF-8"?>
            <%1$s xmlns="urn:oasis:names:specification:ubl:schema:xsd:%1$s-2"
                xmlns:cac="urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2"
                xmlns:cbc="urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2">
            %2$s</%1$s>
            """;

    // Kinds of documents in UNTDID 1001.
    private static final int INVOICE = 380;
    private static final int CREDIT_NOTE = 381;
    private static final int SELF_BILLED_INVOICE = 389;
    private static final int SELF_BILLED_CREDIT_NOTE = 261;

    // Categories of tax in UNTDID 5305.
    private static final String STANDARD = "S";
    private static final String ZERO_RATED = "Z";
    private static final String REVERSE_CHARGE = "AE";
    private static final String OUTSIDE_SCOPE = "O";

    // Units in UN/ECE Recommendation 20.
    private static final String HOURS = " unitCode=\"HUR\"";
    private static final String PIECES = " unitCode=\"C62\"";

    private final XmlText xml = new XmlText();
    private final Printout print;
    private final StoredPaper paper;
    private final Invoice data;
    private final String root;
    private final String category;

    private Ubl(Printout print) {
        this.print = print;
        paper = print.paper();
        data = paper.content();
        root = paper.isCredit() ? "CreditNote" : "Invoice";
        category = switch (print.terms().category()) {
            case STANDARD -> print.terms().bps() == 0 ? ZERO_RATED : STANDARD;
            case REVERSE_CHARGE -> REVERSE_CHARGE;
            default -> OUTSIDE_SCOPE;
        };
    }

    /** Empty for a paper that lacks what the standard requires: countries, an addressee, and with tax the seller's number. */
    static Optional<String> of(Printout print) {
        Ubl ubl = new Ubl(print);
        boolean isComplete = print.terms().category() != TaxTerms.Category.FLAT
                && print.addressee().isPresent()
                && !print.buyer().country().isEmpty()
                && (ubl.isOutsideScope() || print.terms().seller().hasTaxId());
        return isComplete ? Optional.of(ubl.write()) : Optional.empty();
    }

    private boolean isOutsideScope() {
        return OUTSIDE_SCOPE.equals(category);
    }

    private String write() {
        xml.value("CustomizationID", "urn:cen.eu:en16931:2017")
                .value("ID", paper.number())
                .value("IssueDate", paper.issued())
                .value(root + "TypeCode", typeCode())
                .value("Note", new PaperPage(false).notes(print).replace('#', ' '))
                .value("DocumentCurrencyCode", data.currency());
        xml.open("InvoicePeriod")
                .value("StartDate", YearMonth.parse(data.month()).atDay(1))
                .value("EndDate", paper.particulars().orElseThrow().lastDate())
                .close();
        print.earlier().ifPresent(number -> xml.open("BillingReference")
                .open("InvoiceDocumentReference")
                .value("ID", number)
                .close()
                .close());
        party(print.seller(), true);
        party(print.buyer(), false);
        totals();
        for (int index = 0; index < data.lines().size(); index++) {
            line(index + 1, data.lines().get(index));
        }
        return DOCUMENT.formatted(root, xml);
    }

    private int typeCode() {
        if (print.isSelfBilled()) {
            return paper.isCredit() ? SELF_BILLED_CREDIT_NOTE : SELF_BILLED_INVOICE;
        }
        return paper.isCredit() ? CREDIT_NOTE : INVOICE;
    }

    private void party(Printout.Side side, boolean isSeller) {
        Invoice.Party party = side.party();
        TaxStatus status = TaxStatus.of(side.country(), party.taxId().orElse(""));
        xml.open(isSeller ? "AccountingSupplierParty" : "AccountingCustomerParty")
                .open("Party");
        // Outside the scope of VAT, rule BR-O-02 forbids VAT numbers, while BR-CO-26 still wants an identifier.
        xml.open("PartyIdentification")
                .value("ID", party.taxId().orElse(party.name()))
                .close();
        xml.open("PostalAddress");
        party.address().ifPresent(address -> xml.value("StreetName", address.replaceAll("\\R+", ", ")));
        xml.open("Country").value("IdentificationCode", side.country()).close().close();
        if (!isOutsideScope() && (isSeller || status.hasEuVatNumber())) {
            xml.open("PartyTaxScheme").value("CompanyID", status.taxId());
            xml.open("TaxScheme")
                    .value("ID", status.hasEuVatNumber() ? "VAT" : "TAX")
                    .close()
                    .close();
        }
        xml.open("PartyLegalEntity").value("RegistrationName", party.name()).close();
        xml.close().close();
    }

    private void totals() {
        xml.open("TaxTotal");
        amount("TaxAmount", data.tax());
        xml.open("TaxSubtotal");
        amount("TaxableAmount", data.net());
        amount("TaxAmount", data.tax());
        taxCategory("TaxCategory", print.terms().category().note);
        xml.close().close().open("LegalMonetaryTotal");
        amount("LineExtensionAmount", data.net());
        amount("TaxExclusiveAmount", data.net());
        amount("TaxInclusiveAmount", data.gross());
        amount("PrepaidAmount", data.gross());
        amount("PayableAmount", BigDecimal.ZERO);
        xml.close();
    }

    private void taxCategory(String element, String exemption) {
        xml.open(element).value("ID", category);
        if (!isOutsideScope()) {
            xml.value("Percent", print.terms().percent());
        }
        if (!exemption.isEmpty()) {
            xml.value("TaxExemptionReasonCode", "VATEX-EU-" + category).value("TaxExemptionReason", exemption);
        }
        xml.open("TaxScheme").value("ID", "VAT").close().close();
    }

    private void line(int number, Invoice.Line line) {
        Optional<BigDecimal> hours = line.unitPrice().flatMap(_ -> line.quantity());
        xml.open(root + "Line").value("ID", number);
        xml.value(
                paper.isCredit() ? "CreditedQuantity" : "InvoicedQuantity",
                hours.isPresent() ? HOURS : PIECES,
                hours.orElse(BigDecimal.ONE).abs());
        amount("LineExtensionAmount", line.net());
        xml.open("Item");
        line.unit().ifPresent(unit -> xml.value("Description", "Per " + unit));
        xml.value("Name", line.item());
        taxCategory("ClassifiedTaxCategory", "");
        xml.close()
                .open("Price")
                .value(
                        "PriceAmount",
                        currency(),
                        line.unitPrice().orElse(line.net()).abs())
                .close()
                .close();
    }

    /** A credit note states its amounts as positive. */
    private void amount(String name, BigDecimal amount) {
        xml.value(name, currency(), amount.abs().setScale(2, RoundingMode.UNNECESSARY));
    }

    private String currency() {
        return " currencyID=\"" + data.currency() + "\"";
    }
}
