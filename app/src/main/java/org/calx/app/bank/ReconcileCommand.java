package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.bank.Reconciliation.Kind;
import org.calx.app.bank.Reconciliation.Match;
import org.calx.app.operate.VenueConnection;
import org.calx.app.operate.VenueOptions;
import org.calx.model.Currency;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.calx.view.WithdrawalView;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx operate reconcile}: what a bank statement means to the exchange's books, and its booking. */
@Command(name = "reconcile", description = "Match a bank statement to accounts and withdrawals, and book its entries.")
public final class ReconcileCommand implements Callable<Integer> {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @ArgGroup(exclusive = true)
    private VenueOptions given;

    @Option(
            names = "--statement",
            required = true,
            paramLabel = "FILE",
            description = "Bank statement: ISO 20022 camt.053 or CSV.")
    private Path file;

    @Option(names = "--book", description = "Book the matched entries (default: only show them).")
    private boolean book;

    @Option(
            names = "--also-alike",
            description = "Also book possible duplicates: entries whose amount, account and date are already"
                    + " booked from another file.")
    private boolean alsoAlike;

    @Option(names = "--bank-account", paramLabel = "ID", description = "The bank account of a CSV statement.")
    private String bankAccount = "";

    @Option(
            names = "--currency",
            paramLabel = "CUR",
            description = "Currency of a CSV statement that has no currency column.")
    private String currency;

    @Option(names = "--opening", paramLabel = "AMOUNT", description = "Opening balance, if the file has none.")
    private BigDecimal opening;

    @Option(names = "--closing", paramLabel = "AMOUNT", description = "Closing balance, if the file has none.")
    private BigDecimal closing;

    @Option(names = "--json", description = "Print a JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        List<BankStatement> statements = BankStatement.read(file, bankAccount, currency, opening, closing);
        if (statements.isEmpty()) {
            throw new UserError(
                    ExitCode.USAGE,
                    file + " has no booked statement in a currency of the exchange: " + List.of(Currency.values()));
        }
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator(), Detail.ACCOUNTS)) {
            OperatorClient operator = connection.operator();
            List<Map<String, Object>> told = new ArrayList<>();
            for (BankStatement statement : statements) {
                List<Match> matches = Reconciliation.of(
                        statement,
                        statements,
                        operator.venue(),
                        alsoAlike,
                        VenueOptions.orStandard(given)
                                .identity(operator)
                                .resolve(operator.venue().payments().waiting().stream()
                                        .map(WithdrawalView::address)));
                if (!json) {
                    print(statement, matches, operator.venue());
                }
                int booked = book ? book(statement, matches, operator) : 0;
                VenueOptions.orStandard(given)
                        .service("supervision", operator)
                        .filter(_ -> book)
                        .ifPresent(service ->
                                LostTransfers.report(matches, statement.currency(), operator.venue(), service));
                if (json) {
                    told.add(fields(statement, matches, booked));
                } else {
                    printSums(statement, matches, booked, operator.venue());
                }
            }
            if (json) {
                System.out.println(JSON.writeValueAsString(Map.of("statements", told)));
            }
        }
        return ExitCode.OK;
    }

    private static int book(BankStatement statement, List<Match> matches, OperatorClient operator) {
        for (Match match : matches) {
            if (match.isToBook()) {
                operator.send(
                        statement.name() + ", " + match.entry().place(),
                        match.book(statement.currency(), operator.client()));
            }
        }
        return operator.finish().done();
    }

    private static void print(BankStatement statement, List<Match> matches, VenueMirror venue) {
        System.out.println(statement.name()
                + (statement.account().isEmpty() ? "" : ", account " + statement.account()) + ", "
                + statement.currency());
        System.out.printf("%-10s  %15s%n", "opening", BankStatement.amount(statement.openingMicros()));
        for (Match match : matches) {
            System.out.printf(
                    "%s  %15s  %s%n",
                    LocalDate.ofEpochDay(match.entry().bookingDay()),
                    BankStatement.amount(match.entry().amountMicros()),
                    Reconciliation.words(match, venue)
                            + (match.kind() == Kind.UNMATCHED
                                    ? " (" + match.entry().place() + ")"
                                    : ""));
        }
        System.out.printf("%-10s  %15s%n", "closing", BankStatement.amount(statement.closingMicros()));
    }

    private void printSums(BankStatement statement, List<Match> matches, int booked, VenueMirror venue) {
        long matched = count(matches, Kind.DEPOSIT) + count(matches, Kind.WITHDRAWAL);
        System.out.println((book ? "booked: " + booked : "to book: " + matched + " (with --book)")
                + "; booked before: " + count(matches, Kind.BOOKED) + "; matches nothing: "
                + count(matches, Kind.UNMATCHED));
        long books = venue.accounts().bankMicros(statement.currency());
        System.out.println("at the bank by the exchange's books: " + BankStatement.amount(books) + " "
                + statement.currency() + "; by the statement: " + BankStatement.amount(statement.closingMicros()));
    }

    private static long count(List<Match> matches, Kind kind) {
        return matches.stream().filter(match -> match.kind() == kind).count();
    }

    private static Map<String, Object> fields(BankStatement statement, List<Match> matches, int booked) {
        return Map.of(
                "account", statement.account(),
                "currency", statement.currency().name(),
                "opening", BankStatement.amount(statement.openingMicros()),
                "closing", BankStatement.amount(statement.closingMicros()),
                "booked", booked,
                "entries", matches.stream().map(ReconcileCommand::fields).toList());
    }

    private static Map<String, Object> fields(Match match) {
        return Map.of(
                "place", match.entry().place(),
                "date", LocalDate.ofEpochDay(match.entry().bookingDay()).toString(),
                "amount", BankStatement.amount(match.entry().amountMicros()),
                "reference", match.entry().reference(),
                "match", match.kind().name().toLowerCase(java.util.Locale.ROOT),
                "accountId", match.accountId(),
                "withdrawalId", match.withdrawalId(),
                "reason", match.reason());
    }
}
