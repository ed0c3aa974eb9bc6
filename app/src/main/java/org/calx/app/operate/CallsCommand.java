package org.calx.app.operate;

import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.calx.app.ExitCode;
import org.calx.model.Currency;
import org.calx.model.Decimals;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.Detail;
import org.calx.view.MarginCallView;
import org.calx.view.VenueMirror;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx operate calls}: accounts that are called to cover what they must hold. */
@Command(name = "calls", description = "List open margin calls, issue calls, or set their deadline.")
final class CallsCommand implements Callable<Integer> {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int ALL = 0;
    private static final int MICRO_DIGITS = 6;

    @ArgGroup(exclusive = true)
    private VenueOptions given;

    /** One of these. */
    private static final class Order {
        @Option(
                names = "--give",
                paramLabel = "MINUTES",
                description = "Time that accounts have to meet a call, in venue time; 0 disables calls.")
        private Integer minutes;

        @Option(
                names = "--account",
                paramLabel = "N",
                description = "Issue a call to this account if it has a margin deficit.")
        private Integer account;

        @Option(names = "--all", description = "Issue calls to all accounts with a margin deficit.")
        private boolean all;
    }

    @ArgGroup(exclusive = true)
    private Order order;

    @Option(names = "--json", description = "Print one JSON object for each call.")
    private boolean json;

    @Override
    public Integer call() {
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator(), Detail.ACCOUNTS)) {
            OperatorClient operator = connection.operator();
            if (order != null) {
                send(operator);
            }
            print(operator.venue());
        }
        return ExitCode.OK;
    }

    private void send(OperatorClient operator) {
        if (order.minutes != null) {
            long ns = TimeUnit.MINUTES.toNanos(order.minutes);
            operator.send("the time of calls", operator.client().setMarginCallTime(ns));
        } else if (order.account != null) {
            operator.send("account " + order.account, operator.client().callMargin(order.account));
        } else {
            operator.send("all accounts", operator.client().callMargin(ALL));
        }
        operator.finish();
        // The log's timer looks at the accounts; an answered command later has it done.
        operator.outcome(operator.client().heartbeat());
    }

    private void print(VenueMirror venue) {
        List<MarginCallView> calls = venue.accounts().all().stream()
                .flatMap(account ->
                        Arrays.stream(Currency.values()).flatMap(currency -> account.call(currency).stream()))
                .toList();
        if (json) {
            System.out.println(JSON.writeValueAsString(
                    calls.stream().map(call -> fields(call, venue)).toList()));
            return;
        }
        calls.forEach(call -> System.out.println(line(call, venue)));
        long minutes = TimeUnit.NANOSECONDS.toMinutes(venue.venue().marginCallTimeNs());
        System.out.println("margin calls that are not met: " + calls.size()
                + (minutes == 0 ? "; none are made" : "; a call gives " + minutes + " minutes"));
    }

    private static String line(MarginCallView call, VenueMirror venue) {
        return "account %d %s  %s %s  %s %s"
                .formatted(
                        call.accountId(),
                        venue.accounts().get(call.accountId()).name,
                        Decimals.format(call.amountMicros(), MICRO_DIGITS, 2),
                        call.currency(),
                        call.missed() ? "was due" : "is due",
                        time(call.dueNs()));
    }

    private static Map<String, Object> fields(MarginCallView call, VenueMirror venue) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("accountId", call.accountId());
        fields.put("account", venue.accounts().get(call.accountId()).name);
        fields.put("amount", Decimals.format(call.amountMicros(), MICRO_DIGITS, 2));
        fields.put("currency", call.currency().name());
        fields.put("issued", time(call.issuedNs()));
        fields.put("due", time(call.dueNs()));
        fields.put("missed", call.missed());
        return fields;
    }

    private static String time(long ns) {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(ns)).toString();
    }
}
