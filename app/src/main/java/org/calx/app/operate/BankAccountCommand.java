package org.calx.app.operate;

import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code calx operate bank-account}. */
@Command(name = "bank-account", description = "Manage the bank accounts to which customers may withdraw.")
final class BankAccountCommand {

    @Command(name = "add", description = "Register a bank account that you have verified with the customer.")
    int add(
            @Mixin OperatorOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(names = "--address", required = true, paramLabel = "IBAN", description = "The bank account.")
                    String address,
            @Option(names = "--now", description = "Skip the waiting period.") boolean now) {
        return venue.callIdentity(
                "set_bank_account",
                Map.of("account_id", account, "address", address, "action", now ? "add_now" : "add"),
                BankAccountCommand::line);
    }

    @Command(name = "remove", description = "Remove a bank account. Pending withdrawals to it stay.")
    int remove(
            @Mixin OperatorOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(names = "--address", required = true, paramLabel = "IBAN", description = "The bank account.")
                    String address) {
        return venue.callIdentity(
                "set_bank_account",
                Map.of("account_id", account, "address", address, "action", "remove"),
                removed -> removed.get("address").asString() + " is removed");
    }

    @Command(name = "list", description = "List an account's registered bank accounts.")
    int list(
            @Mixin OperatorOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account) {
        return venue.run(operator -> {
            OperatorOptions.account(operator, account);
            JsonNode found = venue.where()
                    .identity(operator)
                    .call("get_customers", Map.of("account_id", account))
                    .path(0)
                    .path("bank_accounts");
            return new OperatorOptions.Reply(
                    found.isEmpty()
                            ? "no bank accounts"
                            : found.valueStream().map(BankAccountCommand::line).collect(Collectors.joining("\n")),
                    found);
        });
    }

    private static String line(JsonNode account) {
        return account.get("address").asString() + "  usable from "
                + Instant.ofEpochMilli(account.get("usable_at").asLong());
    }
}
