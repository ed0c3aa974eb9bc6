package org.calx.risk.daily;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.calx.model.Currency;
import org.calx.service.ServiceRuntime;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.support.Money;
import org.calx.view.AccountView;

/**
 * Notifies each account that the announced scan ranges would leave short. A hedger does not watch the page, so its first news would
 * otherwise be the margin call, which leaves it hours instead of a day.
 */
final class MarginWarnings {
    private final ServiceRuntime runtime;
    private final Changes changes;
    private final Reports reports;

    /** Saves a write at each look. After a restart, the outbox drops the repeats. */
    private final Set<String> sent = new HashSet<>();

    MarginWarnings(ServiceRuntime runtime, Changes changes, Reports reports) {
        this.runtime = runtime;
        this.changes = changes;
        this.reports = reports;
    }

    /** Call it throughout the notice, because a loss or a trade can make an account short later. */
    void send() {
        Map<Currency, List<Change>> rises = changes.all(Change.State.ANNOUNCED).stream()
                .filter(change -> reports.rising(change).isPresent())
                .collect(Collectors.groupingBy(
                        change -> reports.rising(change).orElseThrow().spec.currency()));
        if (rises.isEmpty()) {
            sent.clear();
        }
        rises.forEach((currency, announced) -> runtime.venue().accounts().all().stream()
                .filter(account -> account.requirementMicros(currency) > 0)
                .forEach(account -> warnIfShort(account, currency, announced)));
    }

    private void warnIfShort(AccountView account, Currency currency, List<Change> announced) {
        List<Change> own = announced.stream()
                .filter(change -> extraMicros(account, change) > 0)
                .sorted(Comparator.comparingLong(Change::id))
                .toList();
        long missingMicros = account.requirementMicros(currency)
                + own.stream().mapToLong(change -> extraMicros(account, change)).sum()
                - account.coverMicros(currency);
        if (own.isEmpty() || missingMicros <= warnedMicros(account, currency)) {
            return;
        }
        String name = "margin " + account.accountId + " " + own.getLast().id();
        if (!sent.contains(name)) {
            long firstDueNs = own.stream().mapToLong(Change::dueNs).min().orElseThrow();
            Notice notice = Notice.of(Notice.Topic.MARGIN_CALL)
                    .inState("expected")
                    .in(currency)
                    .due(new Money(missingMicros), TimeUnit.NANOSECONDS.toSeconds(firstDueNs));
            runtime.transact(sql -> {
                Notices.add(runtime, sql, account.accountId, name, notice);
                return null;
            });
            sent.add(name);
        }
    }

    /** What an announced stress call, which has its own warning, will ask for. */
    private long warnedMicros(AccountView account, Currency currency) {
        return changes.find(
                        new Change.Key(Change.Kind.STRESS_CALL, currency.name(), account.accountId),
                        Change.State.ANNOUNCED)
                .map(_ -> DefaultWatch.uncoveredMicros(runtime.venue(), account, currency))
                .orElse(0L);
    }

    private long extraMicros(AccountView account, Change rise) {
        return reports.extraMicros(account, reports.rising(rise).orElseThrow(), rise);
    }
}
