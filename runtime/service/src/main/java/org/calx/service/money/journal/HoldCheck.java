package org.calx.service.money.journal;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent.HoldChanged;
import org.calx.model.Currency;
import org.calx.service.ServiceRuntime;
import org.calx.service.recovery.ClosedAccounts;
import org.calx.service.recovery.Difference;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Compares what the exchange holds of one account with the account's pockets.
 *
 * <p>Three things explain a gap: payments that are posted but not made, accepted holds whose answers are unread, and what a loss of data has
 * left to settle.
 *
 * @param sql the open transaction
 * @param runtime the service's runtime
 * @param accountId the account to check
 */
record HoldCheck(Transaction sql, ServiceRuntime runtime, int accountId) {
    /** The kind of its open items. They freeze nothing, since the exchange does not know which deal is affected. */
    static final String KIND = "held_cash";

    private static final String BOOKING = "the exchange holds or returns the difference";
    private static final int MAX_NAMED_DEALS = 5;

    /** Returns the key of the account's open item. */
    String key() {
        return KIND + " " + accountId;
    }

    /** Returns whether the view of the exchange and the store have seen the same commands for this account. */
    boolean isComparable() {
        return runtime.venue().lastSequence() >= sql.number("SELECT MAX(posted_event) FROM calx_payment_link")
                && !runtime.recovery().awaitsResult(sql, accountId);
    }

    /** Returns what is wrong with the account's held cash. It must be {@linkplain #isComparable comparable}. */
    Optional<Difference> difference() {
        Map<Currency, Long> surplusMicros = surplusMicros();
        if (surplusMicros.isEmpty() || isWrittenOff()) {
            return Optional.empty();
        }
        List<String> findings = new ArrayList<>();
        surplusMicros.forEach((currency, micros) -> findings.add(
                micros > 0
                        ? "the exchange holds %s %s more than its deals explain".formatted(new Money(micros), currency)
                        : "the exchange holds %s %s less than its deals need".formatted(new Money(-micros), currency)));
        List<DealId> deals = new JournalStore(sql).dealsHolding(accountId, MAX_NAMED_DEALS);
        if (!deals.isEmpty()) {
            findings.add(
                    "its deals include " + deals.stream().map(DealId::toString).collect(Collectors.joining(", ")));
        }
        return Optional.of(Difference.of(KIND, "account " + accountId, String.join("; ", findings), accountId)
                .withKey(key())
                .withRemedies(BOOKING, null)
                .withData(surplusMicros));
    }

    /** Returns how much more the exchange holds than the store explains, for each currency in which they differ. */
    Map<Currency, Long> surplusMicros() {
        Map<Currency, Long> surplus = new EnumMap<>(Currency.class);
        for (HoldChanged hold : runtime.venue().obligations().holds(accountId)) {
            if (hold.agentSenderId() == runtime.client().senderId()) {
                surplus.put(hold.currency(), hold.heldMicros());
            }
        }
        Stream.of(
                        sums("SELECT currency, SUM(micros) FROM calx_pocket WHERE account = ? GROUP BY currency"),
                        sums(
                                "SELECT currency, SUM(micros) FROM calx_deal_balance WHERE account = ? AND to_account = 0 GROUP BY currency"),
                        payments("state = 'SENT' AND step = 'PAY'"),
                        payments("retry_s > 0 AND state <> 'SENT' AND step = 'PAY'"),
                        payments("unread = TRUE AND state <> 'SENT' AND state <> 'REJECTED' AND step <> 'PAY'"))
                .flatMap(List::stream)
                .forEach(part -> surplus.merge(part.getKey(), -part.getValue(), Long::sum));
        surplus.values().removeIf(micros -> micros == 0);
        return surplus;
    }

    /** A store that has gone back has a closed account's deals again. Their payments are written off, through items of their own. */
    private boolean isWrittenOff() {
        return new ClosedAccounts(sql).hasHadClosedPayer()
                && runtime.venue().accounts().isClosed(accountId);
    }

    private List<Map.Entry<Currency, Long>> sums(String query) {
        return sql.query(query, row -> Map.entry(Currency.valueOf(row.getString(1)), row.getLong(2)), accountId);
    }

    /** The conditions keep the planner off the indexes that hold the whole history: those of the account and of finished payments. */
    private List<Map.Entry<Currency, Long>> payments(String condition) {
        return sql.query(
                "SELECT purpose, units, micros FROM calx_payment WHERE account + 0 = ? AND " + condition,
                row -> Map.entry(runtime.recovery().deals().currency(row.getString(1), row.getLong(2)), row.getLong(3)),
                accountId);
    }
}
