package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.operate.VenueConnection;
import org.calx.app.operate.VenueOptions;
import org.calx.model.Currency;
import org.calx.records.internal.books.BookExport;
import org.calx.records.internal.books.BookShapes.ClientMoney;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.records.internal.books.BookShapes.Sweep;
import org.calx.records.internal.books.SweepOrder;
import org.calx.records.internal.books.SweepOrder.Step;
import org.calx.service.internal.tax.IssuedPapers;
import org.calx.service.internal.tax.IssuedPapers.IssuedPaper;
import org.calx.service.internal.tax.PaperTax;
import org.calx.service.method.ApiJson;
import org.calx.venue.ServiceClient;
import org.calx.view.Detail;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** {@code calx books}. */
@Command(name = "books", description = "Report, close and export the venue's accounts, and sweep its earnings.")
public final class BooksCommand {
    private static final String MONTH = "A month such as 2027-01.";
    private static final String RECORDS = "records";
    private static final String GRID = "grid";
    private static final String SWEEP = "The sweep's number.";

    /** The venue whose books are meant. With both options, the file gives the key and the folder gives the service. */
    static final class Venue {
        @ArgGroup(exclusive = false)
        private VenueOptions given;

        JsonNode call(String method, Map<String, ?> params) {
            return call(RECORDS, method, params);
        }

        JsonNode call(String name, String method, Map<String, ?> params) {
            return service(name).orElseThrow(() -> missing(name)).call(method, params);
        }

        /** The venue's services that issue papers; at least one. */
        List<ServiceClient> issuers() {
            List<ServiceClient> issuers = Stream.of(GRID, RECORDS)
                    .flatMap(name -> service(name).stream())
                    .toList();
            if (issuers.isEmpty()) {
                throw missing(RECORDS);
            }
            return issuers;
        }

        private static UserError missing(String service) {
            return new UserError(
                    ExitCode.USAGE, "this needs --dir with a venue whose venue.conf has services." + service);
        }

        private Optional<ServiceClient> service(String name) {
            VenueOptions where = VenueOptions.orStandard(given);
            try (VenueConnection connection = VenueConnection.open(where.operator(), Detail.LISTINGS)) {
                return where.service(name, connection.operator());
            }
        }

        /** The last sweeps, newest first. */
        List<Sweep> sweeps() {
            return List.of(ApiJson.MAPPER.treeToValue(call("get_sweeps", Map.of()), Sweep[].class));
        }

        String sign(SweepOrder order) {
            return order.sign(VenueOptions.orStandard(given).operator().key());
        }
    }

    /** The venue, and the form of the answer. */
    static final class Report {
        @Mixin
        private Venue venue;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        /** Prints an answer, or each item of one that is a list. */
        <T> void show(String method, Map<String, ?> params, Class<T> type, Consumer<T> printer) {
            print(venue.call(method, params), type, printer);
        }

        <T> void print(JsonNode answer, Class<T> type, Consumer<T> printer) {
            if (json) {
                System.out.println(answer);
            } else if (answer.isEmpty()) {
                System.out.println("none");
            } else {
                (answer.isArray() ? answer.values() : List.of(answer))
                        .forEach(item -> printer.accept(ApiJson.MAPPER.treeToValue(item, type)));
            }
        }
    }

    /** The formats of an export. */
    enum Format {
        CSV,
        HLEDGER
    }

    @Command(name = "trial-balance", description = "Print each account's balance at the end of a month.")
    void trialBalance(@Parameters(paramLabel = "MONTH", description = MONTH) String month, @Mixin Report report) {
        report.show("get_books", Map.of("month", month), MonthBooks.class, BooksText::printTrialBalance);
    }

    @Command(name = "income", description = "Print a month's income statement.")
    void income(@Parameters(paramLabel = "MONTH", description = MONTH) String month, @Mixin Report report) {
        report.show("get_books", Map.of("month", month), MonthBooks.class, BooksText::printIncome);
    }

    @Command(name = "client-money", description = "Hold all that is owed to customers against the banks.")
    void clientMoney(
            @Option(names = "--date", paramLabel = "YYYY-MM-DD", description = "The business date (default: today's).")
                    String date,
            @Mixin Report report) {
        report.show(
                "get_client_money",
                date == null ? Map.of() : Map.of("date", date),
                ClientMoney.class,
                BooksText::print);
    }

    @Command(name = "close", description = "Close a month and all before it for good, and issue their papers.")
    void close(@Parameters(paramLabel = "MONTH", description = MONTH) String month, @Mixin Report report) {
        report.show("close_books", Map.of("month", month), MonthBooks.class, BooksText::printTrialBalance);
    }

    @Command(name = "export", description = "Print a month's journal for an accounting system.")
    void export(
            @Parameters(paramLabel = "MONTH", description = MONTH) String month,
            @Option(names = "--format", defaultValue = "CSV", paramLabel = "csv|hledger", description = "Default: csv.")
                    Format format,
            @Option(
                            names = "--map",
                            paramLabel = "FILE",
                            description = "A table with the columns account and name, which renames accounts.")
                    Path map,
            @Mixin Venue venue) {
        Map<String, String> names = map == null ? Map.of() : BookExport.readNames(map);
        BookExport export = new BookExport(
                ApiJson.MAPPER.treeToValue(venue.call("get_books", Map.of("month", month)), MonthBooks.class), names);
        (format == Format.CSV ? export.csv() : export.hledger()).forEach(System.out::println);
    }

    @Command(
            name = "explain",
            description = "Move a bank charge, interest, a payment of tax or a sweep's transfer out of suspense.")
    void explain(
            @Parameters(paramLabel = "charge|interest|tax|provider-tax|sweep", description = "What the item is.")
                    String kind,
            @Mixin Amount amount,
            @Option(names = "--date", required = true, paramLabel = "YYYY-MM-DD", description = "The bank's date.")
                    String date,
            @Option(
                            names = "--reference",
                            required = true,
                            paramLabel = "TEXT",
                            description = "The bank's reference. A repeat books nothing.")
                    String reference,
            @Mixin Venue venue) {
        venue.call(
                "explain_bank_item",
                Map.of(
                        "kind",
                        kind,
                        "amount",
                        amount.value,
                        "currency",
                        amount.currency.name(),
                        "date",
                        date,
                        "reference",
                        reference));
        System.out.println("booked " + kind + " of " + amount.value.toPlainString() + " " + amount.currency);
    }

    @Command(name = "provider-tax", description = "List the VAT that the venue owes providers.")
    void providerTax(@Mixin Report report) {
        report.print(report.venue.call(GRID, "get_provider_tax", Map.of()), JsonNode.class, BooksCommand::printOwed);
    }

    @Command(
            name = "record-provider-tax",
            description = "Record VAT that you pay a provider by bank, so that it is not set off too.")
    void recordProviderTax(
            @Parameters(paramLabel = "ACCOUNT", description = "The provider's account.") int accountId,
            @Option(names = "--amount", required = true, paramLabel = "AMOUNT", description = "At most what is owed.")
                    BigDecimal amount,
            @Option(
                            names = "--reference",
                            required = true,
                            paramLabel = "TEXT",
                            description = "The transfer's reference. A repeat changes nothing.")
                    String reference,
            @Mixin Report report) {
        Map<String, ?> transfer = Map.of("account_id", accountId, "amount", amount, "reference", reference);
        report.print(report.venue.call(GRID, "record_provider_tax", transfer), JsonNode.class, BooksCommand::printOwed);
    }

    private static void printOwed(JsonNode owed) {
        System.out.println("account " + owed.get("account_id") + " is owed "
                + owed.get("amount").decimalValue().toPlainString());
    }

    /** Money. */
    static final class Amount {
        @Option(names = "--amount", required = true, paramLabel = "AMOUNT", description = "In whole cents.")
        private BigDecimal value;

        @Option(names = "--currency", required = true, paramLabel = "CUR", description = "USD, EUR or CNY.")
        private Currency currency;
    }

    @Command(name = "sweep", description = "Propose to move earnings to the house's own bank account.")
    void sweep(@Mixin Amount amount, @Mixin Report report) {
        long id = report.venue.sweeps().stream().mapToLong(Sweep::sweepId).max().orElse(0) + 1;
        String signature = report.venue.sign(new SweepOrder(Step.PROPOSE, id, amount.value, amount.currency.name()));
        report.show(
                "propose_sweep",
                Map.of("amount", amount.value, "currency", amount.currency.name(), "signature", signature),
                Sweep.class,
                BooksText::print);
    }

    @Command(name = "approve", description = "Approve another operator's sweep.")
    void approve(@Parameters(paramLabel = "N", description = SWEEP) long id, @Mixin Report report) {
        Sweep sweep = report.venue.sweeps().stream()
                .filter(listed -> listed.sweepId() == id)
                .findFirst()
                .orElseThrow(() -> new UserError(ExitCode.USAGE, "calx venue books sweep list shows no sweep " + id));
        String signature = report.venue.sign(new SweepOrder(Step.APPROVE, id, sweep.amount(), sweep.currency()));
        report.show("approve_sweep", Map.of("sweep_id", id, "signature", signature), Sweep.class, BooksText::print);
    }

    @Command(name = "cancel", description = "Cancel a sweep that is not paid.")
    void cancel(@Parameters(paramLabel = "N", description = SWEEP) long id, @Mixin Report report) {
        report.show("cancel_sweep", Map.of("sweep_id", id), Sweep.class, BooksText::print);
    }

    @Command(name = "papers", description = "List the invoices, credit notes and payout statements issued for a month.")
    void papers(@Parameters(paramLabel = "MONTH", description = MONTH) String month, @Mixin Report report) {
        report.print(listPapers(report.venue, "get_papers", month), IssuedPaper.class, BooksText::print);
    }

    @Command(
            name = "tax",
            description = "Sum a month's issued invoices for the VAT return, by rate, country and tax number.")
    void tax(@Parameters(paramLabel = "MONTH", description = MONTH) String month, @Mixin Report report) {
        ArrayNode papers = listPapers(report.venue, "get_paper_taxes", month);
        if (report.json) {
            System.out.println(papers);
        } else {
            BooksText.printTax(List.of(ApiJson.MAPPER.treeToValue(papers, PaperTax[].class)));
        }
    }

    private static ArrayNode listPapers(Venue venue, String method, String month) {
        ArrayNode papers = ApiJson.MAPPER.createArrayNode();
        for (ServiceClient service : venue.issuers()) {
            int offset = 0;
            JsonNode page;
            do {
                page = service.call(method, Map.of("month", month, "offset", offset));
                papers.addAll(page.values());
                offset += page.size();
            } while (page.size() == IssuedPapers.PAGE_SIZE);
        }
        return papers;
    }

    /** To whom a paper was issued. */
    static final class Addressee {
        @Option(names = "--to", required = true, paramLabel = "NAME", description = "The name on the paper.")
        private String name;

        @Option(names = "--address", paramLabel = "TEXT", description = "The address on the paper.")
        private String address;

        @Option(names = "--tax-id", paramLabel = "ID", description = "The tax number on the paper.")
        private String taxId;
    }

    @Command(name = "reprint", description = "Print an issued paper as HTML, or in UBL.")
    void reprint(
            @Parameters(paramLabel = "NUMBER", description = "Such as RENT-000001.") String number,
            @ArgGroup(exclusive = false) Addressee to,
            @Option(names = "--zh", description = "Write the page in Chinese.") boolean isChinese,
            @Option(names = "--ubl", description = "Print the electronic invoice of EN 16931 instead.") boolean isUbl,
            @Mixin Venue venue) {
        if (isUbl && (to != null || isChinese)) {
            throw new UserError(ExitCode.USAGE, "--ubl takes neither --to nor --zh");
        }
        Map<String, Object> params = new HashMap<>(Map.of("number", number, "language", isChinese ? "zh" : "en"));
        if (to != null) {
            Map<String, String> buyer = new HashMap<>(Map.of("name", to.name));
            buyer.compute("address", (_, _) -> to.address);
            buyer.compute("tax_id", (_, _) -> to.taxId);
            params.put("buyer", buyer);
        }
        JsonNode paper =
                venue.call(number.startsWith("FEES-") ? RECORDS : GRID, isUbl ? "get_document" : "get_paper", params);
        if (isUbl && !paper.has("ubl")) {
            throw new UserError(
                    ExitCode.NOT_FOUND, number + " has no UBL; docs/account/invoices.md says which papers have");
        }
        // The page declares UTF-8, whatever the terminal uses.
        System.out.writeBytes(paper.get(isUbl ? "ubl" : "html").asString().getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    @Command(name = "sweeps", description = "List the last 100 sweeps.")
    void sweeps(@Mixin Report report) {
        report.show("get_sweeps", Map.of(), Sweep.class, BooksText::print);
    }
}
