package org.calx.service.internal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.service.Invoice;

/** An invoice, credit note or payout statement as one HTML page for printing. */
final class PaperPage {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8"><title>%1$s</title>
            <style>
            @page { margin: 20mm } body { font: 11pt/1.5 sans-serif; max-width: 170mm; margin: auto }
            section { display: flex; gap: 20mm; margin: 10mm 0 } section p { flex: 1 }
            table { width: 100%%; border-collapse: collapse } tr { break-inside: avoid }
            th, td { padding: 2mm; text-align: right; border-bottom: 1px solid #bbb } tr > :first-child { text-align: left }
            </style>
            <h1>%1$s</h1>
            <p>Issued on %2$s for the month %3$s. Amounts are in %4$s.</p>
            <section><p><b>From</b><br>%5$s</p><p><b>To</b><br>%6$s</p></section>
            <table>
            %7$s</table>
            <p>These amounts have been settled through your account. Nothing is due.</p>
            </html>
            """;

    private PaperPage() {}

    static String html(String title, String number, LocalDate issued, Invoice data) {
        boolean hasVat = data.rate().signum() != 0;
        String vat = "VAT " + data.rate().movePointRight(2).stripTrailingZeros().toPlainString() + " %";
        StringBuilder rows = new StringBuilder(row("th", hasVat, "Item", "Quantity", "Net", vat, "Amount"));
        for (Invoice.Line line : data.lines()) {
            String quantity = line.quantity()
                    .map(units -> units.stripTrailingZeros().toPlainString() + " "
                            + line.unit().orElse(""))
                    .orElse("");
            rows.append(row(
                    "td", hasVat, line.item(), quantity, cents(line.net()), cents(line.tax()), cents(line.gross())));
        }
        rows.append(row("th", hasVat, "Total", "", cents(data.net()), cents(data.tax()), cents(data.gross())));
        return PAGE.formatted(
                title + " " + number,
                issued,
                data.month(),
                data.currency(),
                party(data.seller()),
                party(data.buyer()),
                rows);
    }

    private static String row(
            String tag, boolean hasVat, String item, String quantity, String net, String tax, String gross) {
        return (hasVat ? Stream.of(item, quantity, net, tax, gross) : Stream.of(item, quantity, gross))
                .map(cell -> "<" + tag + ">" + escape(cell) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    private static String party(Invoice.Party party) {
        return Stream.of(
                        Optional.of(party.name()),
                        party.address(),
                        party.taxId().map(id -> "Tax number " + id),
                        party.phone(),
                        party.bank(),
                        party.bankAccount())
                .flatMap(Optional::stream)
                .map(PaperPage::escape)
                .collect(Collectors.joining("<br>"));
    }

    private static String cents(BigDecimal amount) {
        return amount.setScale(2, RoundingMode.HALF_UP).toPlainString();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
