package org.calx.service.internal.tax;

import static org.calx.service.internal.tax.XmlText.escape;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.service.Invoice;
import org.calx.service.internal.tax.TaxTerms.Category;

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
    private static final String AS_AGENT = "Issued by %s in the name and on behalf of the seller.";
    private static final String SELF_BILLED = "Self-billing: the buyer has issued this for the seller.";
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
            Map.entry("Self-billed invoice", "代开账单"),
            Map.entry("Self-billed credit note", "代开贷项通知单"),
            Map.entry(AS_AGENT, "由 %s 以卖方名义代为开具。"),
            Map.entry(SELF_BILLED, "本单由买方代卖方开具。"),
            Map.entry(Category.REVERSE_CHARGE.note, "反向征收（Reverse charge）：增值税由接受方申报（2006/112/EC 指令第 196 条）。"),
            Map.entry(Category.ABROAD.note, "客户位于境外，不在卖方所在国征收增值税。"),
            Map.entry(Category.UNREGISTERED.note, "卖方未提供税号，未计增值税。"),
            Map.entry(Category.UNKNOWN_RATE.note, "未列明卖方所在国的增值税，请向卖方索取发票。"),
            Map.entry(Category.NO_SUPPLY.note, "以上款项属于赔偿或同一方内部往来，不征增值税。"),
            Map.entry("Unit price", "单价"),
            Map.entry("release fee", "退租费"),
            Map.entry("damages", "违约赔偿"),
            Map.entry("outage", "交易所中断期间"),
            Map.entry("cover", "差价"),
            Map.entry("certificates", "绿证"),
            Map.entry("carbon credits", "碳信用"),
            Map.entry("Hours during an outage of the venue", "交易所停机期间交付的卡时"),
            Map.entry("VAT kept back", "扣留的增值税"),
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
            Map.entry("Guarantee for contract", "担保代付，合同"),
            Map.entry("Claimed from the titles of contract", "由质押产权清偿，合同"),
            Map.entry("Deposit for the sold rent of contract", "以押金清偿已售租金，合同"),
            Map.entry("Rent for usage", "租金，使用月份"),
            Map.entry("Commission for usage", "佣金，使用月份"),
            Map.entry("Commission", "佣金"),
            Map.entry("Commission on rentals and resales", "租赁及转售佣金"));

    String html(Printout print) {
        StoredPaper paper = print.paper();
        Invoice data = paper.content();
        return PAGE.formatted(
                text(paper.title()) + " " + paper.number(),
                text(ISSUED).formatted(paper.issued(), data.month(), data.currency()),
                print.earlier()
                        .map(text(paper.isCancellation() ? CANCELS : REPLACES)::formatted)
                        .orElse(""),
                party("From", print.seller()),
                party("To", print.buyer()),
                table(data, paper.particulars().isPresent()),
                escape(notes(print)),
                isChinese ? "zh" : "en");
    }

    /** The sentences below the amounts. */
    String notes(Printout print) {
        String agent = print.paper()
                .particulars()
                .filter(stored -> stored.supplierId() != 0)
                .map(stored -> text(AS_AGENT).formatted(stored.venueName()))
                .orElse("");
        return Stream.of(
                        text(print.terms().category().note),
                        print.isSelfBilled() ? text(SELF_BILLED) : agent,
                        text(SETTLED))
                .filter(note -> !note.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** A paper from before 0.6 had no unit prices, and must print as it did. */
    private String table(Invoice data, boolean mayHavePrices) {
        boolean hasVat = data.rate().signum() != 0;
        boolean hasPrices = mayHavePrices
                && data.lines().stream().anyMatch(line -> line.unitPrice().isPresent());
        List<Boolean> shown = List.of(true, true, hasPrices, hasVat, hasVat, true);
        String vat = text("VAT") + " "
                + data.rate().movePointRight(2).stripTrailingZeros().toPlainString() + " %";
        StringBuilder rows = new StringBuilder(
                row("th", shown, text("Item"), text("Quantity"), text("Unit price"), text("Net"), vat, text("Amount")));
        for (Invoice.Line line : data.lines()) {
            String quantity = line.quantity()
                    .map(units -> units.stripTrailingZeros().toPlainString() + " "
                            + text(line.unit().orElse("")))
                    .orElse("");
            String price = line.unitPrice()
                    .map(BigDecimal::stripTrailingZeros)
                    .map(each -> each.setScale(Math.max(2, each.scale())).toPlainString())
                    .orElse("");
            rows.append(row(
                    "td",
                    shown,
                    item(line.item()),
                    quantity,
                    price,
                    cents(line.net()),
                    cents(line.tax()),
                    cents(line.gross())));
        }
        return rows
                + row("th", shown, text("Total"), "", "", cents(data.net()), cents(data.tax()), cents(data.gross()));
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

    private static String row(String tag, List<Boolean> shown, String... cells) {
        return IntStream.range(0, cells.length)
                .filter(shown::get)
                .mapToObj(column -> "<" + tag + ">" + escape(cells[column]) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    private String party(String heading, Printout.Side side) {
        Invoice.Party party = side.party();
        return Stream.of(
                        Optional.of(party.name()),
                        party.address(),
                        Optional.of(side.country()).filter(code -> !code.isEmpty()),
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
}
