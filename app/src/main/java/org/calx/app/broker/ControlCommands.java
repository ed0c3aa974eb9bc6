package org.calx.app.broker;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.bank.BankEntry;
import org.calx.app.bank.BankStatement;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The subcommands for a broker's approvals, audit log and bank statements. */
final class ControlCommands {
    private ControlCommands() {}

    /** Prints an answer that is a proposal, and returns whether it is one. */
    static boolean printIfWaiting(JsonNode answer, boolean json) {
        if (answer.has("proposal_id")) {
            String text = "proposal %s of %s waits: %s %s; a second person runs: calx broker approve %1$s"
                    .formatted(
                            answer.get("proposal_id"),
                            answer.path("proposer").asString(),
                            answer.path("request").asString(),
                            answer.path("fields").asString());
            System.out.println(json ? answer.toString() : text);
        }
        return answer.has("proposal_id");
    }

    /** Prints the proof of clients' money in one currency, and returns why it fails. */
    static Optional<String> printProof(JsonNode proof) {
        String currency = proof.path("currency").asString();
        String date = proof.path("statement_date").asString();
        String excess = OfficeCommands.amount(proof.path("excess"));
        System.out.printf(
                "bank: %s %s by the books, %s; confirmed excess %s%n",
                currency,
                OfficeCommands.amount(proof.path("books")),
                date.isEmpty()
                        ? "no statement"
                        : OfficeCommands.amount(proof.path("bank")) + " by the statement of " + date,
                excess);
        proof.path("open_items").forEach(item -> System.out.println("  " + item.asString()));
        String reason =
                switch (proof.path("status").asString()) {
                    case "proved" -> null;
                    case "statement_due" -> "the bank's statement is due; run calx broker reconcile";
                    case "differs" ->
                        "the bank differs from the books by " + OfficeCommands.amount(proof.path("difference"))
                                + "; book or reverse the open items";
                    default -> "the confirmed excess is " + excess + "; reconcile a newer statement, or pay in as much";
                };
        return Optional.ofNullable(reason).map(text -> "client money in " + currency + " is not proved: " + text);
    }

    @Command(
            name = "approve",
            description = "Approve and execute another person's proposal. calx broker status lists them.")
    static final class Approve implements Runnable {
        @Mixin
        private BrokerApi api;

        @Parameters(paramLabel = "ID", description = "The proposal.")
        private long id;

        @Override
        public void run() {
            JsonNode result = api.post("approvals", Map.of("proposal_id", id));
            System.out.println("proposal " + id + " approved");
            if (result.has("name")) {
                OfficeCommands.printSaved("client", result, false);
            } else if (result.has("open_items")) {
                OfficeCommands.failOn(printProof(result).stream().toList());
            }
        }
    }

    @Command(name = "reject", description = "End a proposal without executing it.")
    static final class Reject implements Runnable {
        @Mixin
        private BrokerApi api;

        @Parameters(paramLabel = "ID", description = "The proposal.")
        private long id;

        @Override
        public void run() {
            api.send("DELETE", "proposals?proposal_id=" + id, Map.of());
            System.out.println("proposal " + id + " withdrawn");
        }
    }

    @Command(name = "print-audit", description = "Print the audit log: who requested, proposed and approved what.")
    static final class PrintAudit implements Runnable {
        @Mixin
        private BrokerApi api;

        @Option(names = "--from", paramLabel = "ENTRY", description = "The first entry (default: 0).")
        private long from;

        @Override
        public void run() {
            for (JsonNode page = api.get("audit?from=" + from); !page.isEmpty(); page = api.get("audit?from=" + from)) {
                for (JsonNode row : page) {
                    String act = row.path("act")
                            .valueStream()
                            .map(JsonNode::asString)
                            .collect(Collectors.joining(" "));
                    Instant time = Instant.ofEpochMilli(row.path("time_ms").asLong());
                    // A line break in a rejected request must not pass for another entry.
                    System.out.println(row.get("entry") + " " + time + " " + act.replaceAll("\\p{C}", "?"));
                    from = row.path("entry").asLong() + 1;
                }
            }
        }
    }

    @Command(
            name = "reconcile",
            description = "Compare the books with the bank's statement, and prove that clients' money is complete.")
    static final class Reconcile implements Runnable {
        @Mixin
        private BrokerApi api;

        @Option(
                names = "--statement",
                paramLabel = "FILE",
                description = "Bank statement: ISO 20022 camt.053 or CSV. Repeat it for each bank account.")
        private List<Path> files = List.of();

        @Option(
                names = "--date",
                paramLabel = "DATE",
                description = "The date of the closing balance (default: that of the last entry).")
        private LocalDate date;

        @Option(
                names = "--currency",
                paramLabel = "CODE",
                description = "The currency, if the file has none (default: the broker's).")
        private String currency;

        @Option(names = "--opening", paramLabel = "AMOUNT", description = "Opening balance, if the file has none.")
        private BigDecimal opening;

        @Option(
                names = "--closing",
                paramLabel = "AMOUNT",
                description = "Closing balance, if the file has none or there is no file.")
        private BigDecimal closing;

        @Override
        public void run() {
            String code = Objects.requireNonNullElseGet(currency, api::currency);
            Map<String, List<BankStatement>> byCurrency = files.stream()
                    .flatMap(file -> BankStatement.read(file, "", code, opening, closing).stream())
                    .collect(Collectors.groupingBy(each -> each.currency().name(), TreeMap::new, Collectors.toList()));
            List<String> problems = new ArrayList<>();
            if (files.isEmpty() && closing != null) {
                send(code, closing.toPlainString(), List.of()).ifPresent(problems::add);
            } else if (byCurrency.isEmpty()) {
                throw new UserError(
                        ExitCode.USAGE, "give a --statement with booked entries, or only --closing and --date");
            }
            byCurrency.forEach((each, statements) -> sendSum(each, statements).ifPresent(problems::add));
            OfficeCommands.failOn(problems);
        }

        /** An account's last statement has its balance. A table names no account, so each is one of its own. */
        private Optional<String> sendSum(String code, List<BankStatement> statements) {
            Map<String, Long> closingMicros = new TreeMap<>();
            for (BankStatement statement : statements) {
                String account = statement.account().isEmpty() ? statement.name() : statement.account();
                Long before = closingMicros.put(account, statement.closingMicros());
                if (before != null && before != statement.openingMicros()) {
                    throw new UserError(
                            ExitCode.USAGE,
                            statement.name() + " does not continue the one before it; give each once, oldest first");
                }
            }
            long sumMicros = closingMicros.values().stream().reduce(0L, Math::addExact);
            return send(
                    code,
                    BankStatement.amount(sumMicros),
                    statements.stream().flatMap(each -> each.entries().stream()).toList());
        }

        private Optional<String> send(String code, String balance, List<BankEntry> entries) {
            LocalDate day = Optional.ofNullable(date)
                    .or(() -> entries.stream().map(Reconcile::dateOf).max(Comparator.naturalOrder()))
                    .orElseThrow(() -> new UserError(ExitCode.USAGE, "a balance without entries needs --date"));
            List<Map<String, String>> lines = entries.stream()
                    .map(entry -> Map.of(
                            "date", dateOf(entry).toString(), "amount", BankStatement.amount(entry.amountMicros())))
                    .toList();
            JsonNode answer = api.post(
                    "bank-statements",
                    Map.of("currency", code, "date", day.toString(), "closing", balance, "entries", lines));
            return printIfWaiting(answer, false) ? Optional.empty() : printProof(answer);
        }

        private static LocalDate dateOf(BankEntry entry) {
            return LocalDate.ofEpochDay(entry.bookingDay());
        }
    }
}
