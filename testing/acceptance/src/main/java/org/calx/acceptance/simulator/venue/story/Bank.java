package org.calx.acceptance.simulator.venue.story;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.model.PaymentReference;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** The venue's bank account, and the operator's work with it. The bank remembers, whatever happens to the venue. */
public final class Bank {

    /** A payout has a negative amount and the id of its withdrawal. */
    private record Transfer(int number, Instant time, Customer customer, BigDecimal amount, long withdrawalId) {}

    private final World world;
    private final List<Transfer> transfers = new ArrayList<>();
    private final Map<Transfer, Instant> booked = new HashMap<>();

    Bank(World world) {
        this.world = world;
    }

    /** Pays in an amount, rounded up to cents. The operator books it at once, or after the repair of an open fault. */
    public void deposit(Customer customer, BigDecimal amount) {
        if (amount.signum() > 0) {
            transfer(customer, amount.setScale(2, RoundingMode.UP), 0);
        }
    }

    /** Has the operator instruct the bank to pay all pending withdrawals of customers. */
    public void payWithdrawals() {
        for (JsonNode withdrawal : pending()) {
            BigDecimal amount = new BigDecimal(withdrawal.get("amount").asString());
            long id = withdrawal.get("id").asLong();
            if (amount.stripTrailingZeros().scale() > 2) {
                world.violate(
                        Promise.MONEY_IS_EXPLAINED,
                        "bank-cannot-pay",
                        "the bank is asked to pay " + amount + " for withdrawal " + id);
                world.operate("withdrawals", "--return", id);
            } else if (!withdrawal.get("stopped").asBoolean()) {
                world.customer(withdrawal.get("accountId").asInt())
                        .ifPresent(customer -> transfer(customer, amount.negate(), id));
            }
        }
    }

    private List<JsonNode> pending() {
        return ApiJson.MAPPER
                .readTree(world.venue().operate("withdrawals", "--json").orThrow())
                .valueStream()
                .filter(each ->
                        world.setup().currency().equals(each.get("currency").asString()))
                .toList();
    }

    private void transfer(Customer customer, BigDecimal amount, long withdrawalId) {
        transfers.add(new Transfer(transfers.size(), world.now(), customer, amount, withdrawalId));
        book();
    }

    /** Has the operator book the transfers that wait. */
    public void book() {
        for (Transfer transfer : transfers) {
            if (world.incidents().isHealthy() && !booked.containsKey(transfer) && !transfer.customer.hasLeft()) {
                booked.put(transfer, world.now());
                book(transfer);
            }
        }
    }

    /** Has the operator enter a customer's last receipt a second time, by mistake. */
    public void bookAgain(Customer customer) {
        transfers.reversed().stream()
                .filter(each -> each.customer == customer && each.withdrawalId == 0)
                .findFirst()
                .ifPresent(this::book);
    }

    /** Has a customer return a payout that their restored account cannot spare, as its open item has shown. */
    public void sendBack(long withdrawalId) {
        transfers.replaceAll(each -> {
            if (each.withdrawalId != withdrawalId || each.customer.hasLeft()) {
                return each;
            }
            Transfer returned = new Transfer(each.number, each.time, each.customer, BigDecimal.ZERO, withdrawalId);
            booked.put(returned, world.now());
            return returned;
        });
    }

    /** Every second receipt is typed in, and all else comes from a statement. */
    private void book(Transfer transfer) {
        String currency = world.setup().currency();
        int accountId = transfer.customer.accountId();
        if (transfer.withdrawalId == 0 && transfer.number % 2 == 0) {
            world.operate(
                    "deposit",
                    "--account",
                    accountId,
                    "--amount",
                    transfer.amount,
                    "--currency",
                    currency,
                    "--reference",
                    "BANK" + transfer.number);
            return;
        }
        String reference = transfer.withdrawalId == 0
                ? PaymentReference.ofDeposit(accountId)
                : PaymentReference.ofWithdrawal(transfer.withdrawalId);
        BigDecimal balance = sum(transfers.stream().limit(transfer.number + 1L));
        Path statement = world.setup()
                .write(
                        "statement.csv",
                        "date,amount,currency,balance,reference\n%s,%s,%s,%s,%s transfer %s\n"
                                .formatted(
                                        LocalDate.ofInstant(transfer.time, ZoneOffset.UTC),
                                        transfer.amount,
                                        currency,
                                        balance,
                                        reference,
                                        transfer.number));
        world.note("the operator books a bank statement with " + transfer.amount + " of " + transfer.customer);
        world.venue()
                .operate("reconcile", "--statement", statement, "--book", "--also-alike")
                .orThrow();
    }

    /** What a customer has paid in, less what the bank has paid out to them. */
    public BigDecimal paidIn(Customer customer) {
        return sum(transfers.stream().filter(each -> each.customer == customer));
    }

    private static BigDecimal sum(Stream<Transfer> some) {
        return some.map(Transfer::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
