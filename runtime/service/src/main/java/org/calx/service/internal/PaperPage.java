package org.calx.service.internal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.service.Invoice;

/** An invoice, credit note or payout statement as one HTML page for printing. */
record PaperPage(boolean isChinese) {
    /** Stands for the addressee of a reprint that was asked for without one. */
    static final String ACCOUNT_COPY = "Account %s (a copy without the addressee)";

    private static final String PAGE = """
            <!doctype html>
            <html lang="%8$s"><meta charset="utf-8"><title>%1$s</title>
            <style>
            @page { margin: 20mm } body { font: 11pt/1.5 sans-serif; max-width: 170mm; margin: auto }
            section { display: flex; gap: 20mm; margin: 10mm 0 } section p { flex: 1; overflow-wrap: anywhere }
            table { width: 100%%; border-collapse: collapse } tr { break-inside: avoid }
            th, td { padding: 2mm; text-align: right; border-bottom: 1px solid #bbb } tr > :first-child { text-align: left }
            </style>
            <h1>%1$s</h1>
            <p>%2$s</p>
            <p>%3$s</p>
            <section><p>%4$s</p><p>%5$s</p></section>
            <table>
            %6$s</table>
            <p>%7$s</p>
            </html>
            """;

    private static final String ISSUED = "Issued on %s for the month %s. Amounts are in %s.";
    private static final String CANCELS = "This cancels %s, whose addressee was wrong.";
    private static final String REPLACES = "This replaces %s.";
    private static final String SETTLED = "These amounts have been settled through your account. Nothing is due.";
    private static final String RENTAL = " rental";

    /** An invoice is a 账单, because only the tax authority's system issues a 发票. */
    private static final Map<String, String> CHINESE = Map.ofEntries(
            Map.entry(ISSUED, "开具日期 %s，所属月份 %s，币种 %s。"),
            Map.entry(CANCELS, "本单冲销抬头有误的 %s。"),
            Map.entry(REPLACES, "本单替代 %s。"),
            Map.entry(SETTLED, "以上款项已通过您的账户结清，无需另行支付。"),
            Map.entry(ACCOUNT_COPY, "账户 %s（副本，不含抬头）"),
            Map.entry("Invoice", "账单"),
            Map.entry("Credit note", "贷项通知单"),
            Map.entry("Payout statement", "收款结算单"),
            Map.entry("From", "开具方"),
            Map.entry("To", "抬头"),
            Map.entry("Tax number", "税号"),
            Map.entry("Item", "项目"),
            Map.entry("Quantity", "数量"),
            Map.entry("Net", "不含税金额"),
            Map.entry("VAT", "增值税"),
            Map.entry("Amount", "金额"),
            Map.entry("Total", "合计"),
            Map.entry("GPU-hour", "GPU 小时"),
            Map.entry("core-hour", "核时"),
            Map.entry("GB-hour", "GB 小时"),
            Map.entry("disk rental", "磁盘租用"),
            Map.entry("correction", "更正"),
            Map.entry("credit", "补偿"),
            Map.entry("fee", "费用"),
            Map.entry("Exchange fees", "交易所手续费"),
            Map.entry("trade", "成交"),
            Map.entry("delivery", "到期结算"),
            Map.entry("exercise", "行权"),
            Map.entry("Rent and fees, less refunds and cover", "租金及费用，已扣除退款和差价"),
            Map.entry("Rent for usage", "租金，使用月份"),
            Map.entry("Commission for usage", "佣金，使用月份"),
            Map.entry("Commission", "佣金"),
            Map.entry("Commission on rentals and resales", "租赁及转售佣金"));

    /**
     * The earlier paper that one cancels or replaces.
     *
     * @param number empty for none
     */
    record Link(String number, boolean cancels) {
        static final Link NONE = new Link("", false);
    }

    String html(String title, String number, LocalDate issued, Invoice data, Link link) {
        boolean hasVat = data.rate().signum() != 0;
        String vat = text("VAT") + " "
                + data.rate().movePointRight(2).stripTrailingZeros().toPlainString() + " %";
        StringBuilder rows =
                new StringBuilder(row("th", hasVat, text("Item"), text("Quantity"), text("Net"), vat, text("Amount")));
        for (Invoice.Line line : data.lines()) {
            String quantity = line.quantity()
                    .map(units -> units.stripTrailingZeros().toPlainString() + " "
                            + text(line.unit().orElse("")))
                    .orElse("");
            rows.append(row(
                    "td",
                    hasVat,
                    item(line.item()),
                    quantity,
                    cents(line.net()),
                    cents(line.tax()),
                    cents(line.gross())));
        }
        rows.append(row("th", hasVat, text("Total"), "", cents(data.net()), cents(data.tax()), cents(data.gross())));
        return PAGE.formatted(
                text(title) + " " + number,
                text(ISSUED).formatted(issued, data.month(), data.currency()),
                link.number.isEmpty()
                        ? ""
                        : text(link.cancels ? CANCELS : REPLACES).formatted(link.number),
                party("From", data.seller()),
                party("To", data.buyer()),
                rows,
                text(SETTLED),
                isChinese ? "zh" : "en");
    }

    String text(String english) {
        return isChinese ? CHINESE.getOrDefault(english, english) : english;
    }

    /** Items are stored in English, such as {@code H100 rental: credit}. */
    private String item(String english) {
        if (!isChinese) {
            return english;
        }
        return Arrays.stream(english.split(": "))
                .map(part -> text(part).replace(RENTAL, " 租用"))
                .collect(Collectors.joining("："));
    }

    private static String row(
            String tag, boolean hasVat, String item, String quantity, String net, String tax, String gross) {
        return (hasVat ? Stream.of(item, quantity, net, tax, gross) : Stream.of(item, quantity, gross))
                .map(cell -> "<" + tag + ">" + escape(cell) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    private String party(String heading, Invoice.Party party) {
        return Stream.of(
                        Optional.of(party.name()),
                        party.address(),
                        party.taxId().map(id -> text("Tax number") + " " + id),
                        party.phone(),
                        party.bank(),
                        party.bankAccount())
                .flatMap(Optional::stream)
                .map(line -> escape(line).replaceAll("\\R", "<br>"))
                .collect(Collectors.joining("<br>", "<b>" + text(heading) + "</b><br>", ""));
    }

    private static String cents(BigDecimal amount) {
        return String.format(Locale.ROOT, "%,.2f", amount.setScale(2, RoundingMode.HALF_UP));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
