package org.calx.app.bank;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.operate.VenueConnection;
import org.calx.app.operate.VenueOptions;
import org.calx.model.AccountStatus;
import org.calx.model.PaymentReference;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.AccountView;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.calx.view.WithdrawalView;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx operate withdrawals}: what accounts want to have paid out, and what became of it at the bank. */
@Command(name = "withdrawals", description = "List pending withdrawals, or mark one as paid or returned.")
public final class WithdrawalsCommand implements Callable<Integer> {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @ArgGroup(exclusive = true)
    private VenueOptions given;

    /** One of the two. */
    private static final class Outcome {
        @Option(names = "--paid", paramLabel = "N", description = "Mark this withdrawal as paid by the bank.")
        private Long paid;

        @Option(names = "--return", paramLabel = "N", description = "Return this withdrawal's money to the account.")
        private Long returned;
    }

    @ArgGroup(exclusive = true)
    private Outcome outcome;

    @Option(names = "--json", description = "Print one JSON object for each pending withdrawal.")
    private boolean json;

    private UnaryOperator<String> personal;

    @Override
    public Integer call() {
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator(), Detail.ACCOUNTS)) {
            OperatorClient operator = connection.operator();
            if (outcome != null) {
                settle(operator);
            }
            VenueMirror venue = operator.venue();
            personal = VenueOptions.orStandard(given)
                    .identity(operator)
                    .resolve(venue.payments().waiting().stream()
                            .flatMap(withdrawal -> Stream.of(
                                    withdrawal.address(), venue.accounts().get(withdrawal.accountId()).name)));
            List<WithdrawalView> payable = venue.payments().waiting().stream()
                    .filter(withdrawal ->
                            venue.accounts().get(withdrawal.accountId()).status() == AccountStatus.ACTIVE)
                    .toList();
            if (payable.size() < venue.payments().waiting().size()) {
                System.err.println("calx: held, because their accounts are restricted or frozen: withdrawals "
                        + venue.payments().waiting().stream()
                                .filter(withdrawal -> !payable.contains(withdrawal))
                                .map(WithdrawalView::withdrawalId)
                                .toList());
            }
            if (json) {
                System.out.println(JSON.writeValueAsString(payable.stream()
                        .map(withdrawal -> fields(withdrawal, venue))
                        .toList()));
            } else {
                payable.forEach(withdrawal -> System.out.println(line(withdrawal, venue)));
                System.out.println("withdrawals that wait: " + payable.size());
            }
        }
        return ExitCode.OK;
    }

    private void settle(OperatorClient operator) {
        boolean paid = outcome.paid != null;
        long id = paid ? outcome.paid : outcome.returned;
        WithdrawalView withdrawal = operator.venue().payments().waiting().stream()
                .filter(waiting -> waiting.withdrawalId() == id)
                .findFirst()
                .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "no withdrawal " + id + " waits"));
        operator.send("withdrawal " + id, operator.client().settleWithdrawal(withdrawal.accountId(), id, paid, 0, ""));
        operator.finish();
    }

    private String line(WithdrawalView withdrawal, VenueMirror venue) {
        return "%d  %s  account %d %s  %s %s  to %s  reference %s%s"
                .formatted(
                        withdrawal.withdrawalId(),
                        time(withdrawal),
                        withdrawal.accountId(),
                        name(withdrawal, venue),
                        BankStatement.amount(withdrawal.amountMicros()),
                        withdrawal.currency(),
                        personal.apply(withdrawal.address()),
                        PaymentReference.ofWithdrawal(withdrawal.withdrawalId()),
                        warning(withdrawal, venue));
    }

    private static String warning(WithdrawalView withdrawal, VenueMirror venue) {
        if (withdrawal.amountMicros() % withdrawal.currency().minorUnitMicros() != 0) {
            return "  DO NOT PAY: it has a fraction of a cent, so return it with --return";
        }
        return isStopped(withdrawal, venue) ? "  DO NOT PAY: the account is stopped" : "";
    }

    /** It was requested before the account was frozen, defaulted or had its kill switch pulled. */
    private static boolean isStopped(WithdrawalView withdrawal, VenueMirror venue) {
        AccountView account = venue.accounts().get(withdrawal.accountId());
        return account.status() != AccountStatus.ACTIVE
                || account.killSwitch().isPulled()
                || venue.isInDefault(account);
    }

    private static String time(WithdrawalView withdrawal) {
        return java.time.Instant.ofEpochSecond(withdrawal.requestedNs() / 1_000_000_000)
                .toString();
    }

    private String name(WithdrawalView withdrawal, VenueMirror venue) {
        return personal.apply(venue.accounts().get(withdrawal.accountId()).name);
    }

    private Map<String, Object> fields(WithdrawalView withdrawal, VenueMirror venue) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", withdrawal.withdrawalId());
        fields.put("requested", time(withdrawal));
        fields.put("accountId", withdrawal.accountId());
        fields.put("account", name(withdrawal, venue));
        fields.put("amount", BankStatement.amount(withdrawal.amountMicros()));
        fields.put("currency", withdrawal.currency().name());
        fields.put("address", personal.apply(withdrawal.address()));
        fields.put("reference", PaymentReference.ofWithdrawal(withdrawal.withdrawalId()));
        fields.put("stopped", isStopped(withdrawal, venue));
        return fields;
    }
}
