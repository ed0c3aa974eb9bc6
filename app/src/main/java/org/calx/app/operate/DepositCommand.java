package org.calx.app.operate;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.CommandOutcome;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.operate.OperatorOptions.Reply;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.operations.day.VenueTime;
import org.calx.view.AccountView;
import org.calx.view.ProductView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate deposit}. */
@Command(
        name = "deposit",
        description = "Credit cash that the venue has received. The same deposit is booked only once.")
final class DepositCommand implements Callable<Integer> {
    @Mixin
    private OperatorOptions venue;

    @Option(names = "--account", required = true, paramLabel = "N", description = "The account.")
    private int accountId;

    @Option(names = "--amount", required = true, paramLabel = "AMOUNT", description = "The amount, above 0.")
    private BigDecimal amount;

    @Option(names = "--currency", paramLabel = "CODE", description = "USD, EUR or CNY (default: ${DEFAULT-VALUE}).")
    private Currency currency = Currency.USD;

    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            description = "The bank's reference of the payment. Without it, a second deposit of the same amount to the"
                    + " same account on the same day is rejected as a repeat.")
    private String reference;

    @Override
    public Integer call() {
        long micros = OptionNumbers.bankMicros("--amount", currency, OptionNumbers.positiveMicros("--amount", amount));
        String money = OptionNumbers.money(micros) + " " + currency;
        if (reference != null && !reference.matches("[ -~]{1,64}")) {
            throw new UserError(ExitCode.USAGE, "--reference must be 1 to 64 printable ASCII characters");
        }
        return venue.run(operator -> {
            AccountView account = OperatorOptions.account(operator, accountId);
            LocalDate today = LocalDate.ofInstant(VenueTime.of(operator.venue()), ZoneOffset.UTC);
            String key = reference != null ? reference : "manual " + today + " " + accountId + " " + money;
            // Before protocol version 12 the core takes no bank entry dated after the real tomorrow.
            long realDay = TimeUnit.NANOSECONDS.toDays(operator.venue().logNowNs());
            boolean hasOneClock =
                    operator.venue().venue().protocolVersion() >= ProtocolVersion.DEFAULTER_PAYS_FIRST.number();
            int bookingDay = (int) (hasOneClock ? today.toEpochDay() : Math.min(today.toEpochDay(), realDay + 1));
            CommandOutcome outcome =
                    operator.outcome(operator.client().bookDeposit(accountId, currency, micros, bookingDay, key));
            if (outcome.reason() == RejectReason.ENTRY_BOOKED) {
                throw new UserError(
                        ExitCode.CONFLICT,
                        reference != null
                                ? "a payment with the reference " + reference + " is already booked"
                                : money + " was already deposited to account " + accountId
                                        + " today; if this is another payment, give its --reference");
            }
            warnOfUnusedDefault(operator.venue().listings().products());
            String balance = OptionNumbers.money(account.balanceMicros(currency));
            return OperatorOptions.reply(
                    operator,
                    outcome,
                    new Reply(
                            "deposited " + money + " to account " + accountId + "; its balance is " + balance,
                            Map.of("account", accountId, "currency", currency, "balance", balance)));
        });
    }

    /** Cash in one currency is no margin for another, and dollars are what a forgotten option gives. */
    private void warnOfUnusedDefault(Collection<ProductView> products) {
        if (currency == Currency.USD
                && !products.isEmpty()
                && products.stream().noneMatch(product -> product.spec.currency() == currency)) {
            System.err.println("calx: no product of this venue trades in USD; --currency names another currency");
        }
    }
}
