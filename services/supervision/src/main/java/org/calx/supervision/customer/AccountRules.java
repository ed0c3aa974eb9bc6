package org.calx.supervision.customer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Unusual payments and sign-ins, judged on one account's history. Amounts are compared within a currency. */
public final class AccountRules {
    /** How far back the rules look. */
    public static final Duration MEMORY = Duration.ofDays(400);

    /** Rules that a customer must not learn of, since that would tip them off. */
    public static final Set<String> CONFIDENTIAL =
            Set.of("structuring", "pass_through", "third_party_account", "loss_transfer", "sanctions");

    private static final Duration WINDOW = Duration.ofDays(7);
    private static final Duration DORMANT = Duration.ofDays(180);
    private static final int SPLIT_DEPOSITS = 3;
    private static final int SIGN_IN_BURST = 10;

    /** What happened. */
    public enum Kind {
        DEPOSIT,
        WITHDRAWAL,
        TRADING,
        SIGN_IN,
        NEW_KEY,
        /** What deals at the venue have paid on one day, such as loans, rent and gains. */
        INCOME
    }

    /**
     * @param currency empty for sign-ins and keys
     * @param micros for trading, the value traded
     * @param destination a withdrawal's bank account
     */
    public record Act(Kind kind, long timeNs, String currency, long micros, String destination) {}

    /** @param hold whether no money should leave until an officer has looked */
    public record Finding(String rule, String summary, boolean hold) {}

    private final List<Act> earlier;
    private final Act act;
    private final long levelMicros;
    private final List<Finding> findings = new ArrayList<>();

    private AccountRules(List<Act> earlier, Act act, long levelMicros) {
        this.earlier = earlier;
        this.act = act;
        this.levelMicros = levelMicros;
    }

    /**
     * @param levelMicros the amount from which payments must be reported
     * @param toThirdParty whether a withdrawal goes to a bank account that the customer has not declared
     */
    public static List<Finding> check(List<Act> earlier, Act act, long levelMicros, boolean toThirdParty) {
        AccountRules rules = new AccountRules(earlier, act, levelMicros);
        switch (act.kind) {
            case DEPOSIT -> rules.structuring();
            case WITHDRAWAL -> rules.withdrawal(toThirdParty);
            case SIGN_IN -> rules.signIn();
            default -> {}
        }
        return rules.findings;
    }

    private void structuring() {
        Predicate<Act> justBelow = each -> each.micros < levelMicros && each.micros >= levelMicros / 10 * 7;
        long count = 1 + recent(act.kind, WINDOW).filter(justBelow).count();
        if (justBelow.test(act) && count >= SPLIT_DEPOSITS) {
            findings.add(new Finding(
                    "structuring", count + " payments just below " + amount(levelMicros) + " within a week.", false));
        }
    }

    private void withdrawal(boolean toThirdParty) {
        structuring();
        long in = sum(Kind.DEPOSIT);
        long out = withdrawnDepositsMicros();
        if (in >= levelMicros && out >= in / 10 * 8 && sum(Kind.TRADING) < in / 10) {
            findings.add(new Finding(
                    "pass_through",
                    amount(in) + " came in and " + amount(out) + " is going out within a week, with "
                            + amount(sum(Kind.TRADING)) + " traded.",
                    true));
        }
        if (toThirdParty) {
            findings.add(new Finding(
                    "third_party_account", amount(act.micros) + " is going to an undeclared bank account.", true));
        }
        List<Act> withdrawals = recent(Kind.WITHDRAWAL, MEMORY).toList();
        if (withdrawals.isEmpty()
                || act.micros < levelMicros
                || withdrawals.stream().anyMatch(each -> each.destination.equals(act.destination))) {
            return;
        }
        if (recent(Kind.NEW_KEY, Duration.ofDays(1)).findAny().isPresent()) {
            findings.add(new Finding(
                    "unusual_withdrawal",
                    amount(act.micros) + " is going to a new bank account within a day of a new API key.",
                    true));
        } else if (withdrawals.stream().allMatch(each -> each.micros <= act.micros / 5)) {
            findings.add(new Finding(
                    "unusual_withdrawal",
                    amount(act.micros) + " is going to a new bank account, five times any earlier withdrawal.",
                    true));
        }
    }

    /** The part of the week's withdrawals that no income explains. Income leaves first, and only once. */
    private long withdrawnDepositsMicros() {
        List<Act> flows = new ArrayList<>(recent(Kind.INCOME, MEMORY).toList());
        flows.addAll(recent(Kind.WITHDRAWAL, MEMORY)
                .sorted(Comparator.comparingLong(Act::timeNs))
                .toList());
        flows.add(act);
        // Income is summed by day, and the stable sort keeps it before that day's withdrawals.
        flows.sort(Comparator.comparingLong(flow -> TimeUnit.NANOSECONDS.toDays(flow.timeNs)));

        long incomeMicros = 0;
        long withdrawnMicros = 0;
        for (Act flow : flows) {
            if (flow.kind == Kind.INCOME) {
                incomeMicros += flow.micros;
                continue;
            }
            long explainedMicros = Math.min(incomeMicros, flow.micros);
            incomeMicros -= explainedMicros;
            if (act.timeNs - flow.timeNs <= WINDOW.toNanos()) {
                withdrawnMicros += flow.micros - explainedMicros;
            }
        }
        return withdrawnMicros;
    }

    /** Income arrives without its owner, so it is no activity. */
    private boolean isDormant() {
        OptionalLong lastNs = earlier.stream()
                .filter(each -> each.kind != Kind.INCOME)
                .mapToLong(Act::timeNs)
                .max();
        return lastNs.isPresent() && act.timeNs - lastNs.getAsLong() >= DORMANT.toNanos();
    }

    private void signIn() {
        if (recent(Kind.SIGN_IN, Duration.ofMinutes(10)).count() + 1 >= SIGN_IN_BURST) {
            findings.add(new Finding("unusual_sign_in", SIGN_IN_BURST + " sign-ins within ten minutes.", false));
        } else if (isDormant()) {
            findings.add(new Finding(
                    "unusual_sign_in", "The first activity after " + DORMANT.toDays() + " days or more.", false));
        }
    }

    private Stream<Act> recent(Kind kind, Duration window) {
        return earlier.stream()
                .filter(each -> each.kind == kind
                        && act.timeNs - each.timeNs <= window.toNanos()
                        && (each.currency.isEmpty() || each.currency.equals(act.currency)));
    }

    private long sum(Kind kind) {
        return recent(kind, WINDOW).mapToLong(Act::micros).sum();
    }

    private String amount(long micros) {
        return micros / 1_000_000 + " " + act.currency;
    }
}
