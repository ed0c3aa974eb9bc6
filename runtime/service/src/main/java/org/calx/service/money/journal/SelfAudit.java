package org.calx.service.money.journal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceApi;
import org.calx.service.recovery.Auditor;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.DecideItem;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.store.Transaction;

/**
 * Audits a running service in rounds, a few deals and accounts at a time. Each difference is an open item until it has gone or an operator
 * has decided it. A round that finds none writes only the checkpoints of long journals.
 */
public final class SelfAudit implements Auditor {
    private static final int CHECKS_PER_SLICE = 32;
    private static final long SLICE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ROUND_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    /** Lets a simulation find the services whose whole audit it runs. */
    @FunctionalInterface
    public interface Observer {
        /** Takes the runtime of a service that starts, on that service's thread. */
        void onDeclared(ServiceRuntime runtime);
    }

    private final ServiceRuntime runtime;
    private final Recovery recovery;
    private final Deals deals;
    private final Map<DealId, Recount> recounts = new HashMap<>();
    private final Deque<DealId> dueDeals = new ArrayDeque<>();
    private final SequencedSet<Integer> dueAccounts = new LinkedHashSet<>();

    private boolean hasBegun;
    private long nextSliceNs;
    private long nextRoundNs;

    private SelfAudit(ServiceRuntime runtime, Deals deals) {
        this.runtime = runtime;
        this.deals = deals;
        recovery = runtime.recovery();
    }

    /**
     * Starts a service's audit, and adds the methods that show its journals. Call it when the service is created. The service's view must
     * have the accounts, and its opening entries must be posted by the end of {@code onActive}.
     */
    public static void declare(ServiceRuntime runtime, ServiceApi api, Deals deals) {
        SelfAudit audit = new SelfAudit(runtime, deals);
        audit.recovery.useAuditor(audit);
        audit.recovery.offerTransfers(api);
        Environment.transport(Observer.class).ifPresent(observer -> observer.onDeclared(runtime));
        audit.recovery.compareBy(audit::recheckItems);
        audit.recovery.onDecision(Recovery.AUDIT, audit::decideDeal);
        audit.recovery.onDecision(HoldCheck.KIND, audit::decideAccount);
        new EntryDesk(audit.recovery, deals).declare(api);
    }

    @Override
    public void checkSlice(long nowNs) {
        // An account that always has a command in flight stays due, and does not hold up the next round.
        boolean beginsRound = !hasBegun || dueDeals.isEmpty() && nowNs - nextRoundNs >= 0;
        boolean hasDue = !dueDeals.isEmpty() || !dueAccounts.isEmpty();
        if (beginsRound || hasDue && nowNs - nextSliceNs >= 0) {
            hasBegun = true;
            nextSliceNs = nowNs + SLICE_INTERVAL_NS;
            if (beginsRound || !dueDeals.isEmpty()) {
                nextRoundNs = nowNs + ROUND_PAUSE_NS;
            }
            recovery.transact(sql -> {
                checkNext(sql, beginsRound);
                return null;
            });
        }
    }

    private void checkNext(Transaction sql, boolean beginsRound) {
        if (beginsRound) {
            dueDeals.addAll(allDeals(sql));
            dueAccounts.addAll(allAccounts(sql));
        }
        // After a start, all entries are unread, and each one takes a query.
        int readEntries = 0;
        for (int left = CHECKS_PER_SLICE; left > 0 && !dueDeals.isEmpty(); left--) {
            if (readEntries >= Recount.MAX_ENTRIES_PER_STEP || !checkDeal(sql, dueDeals.getFirst())) {
                break;
            }
            readEntries += recounts.get(dueDeals.removeFirst()).lastStepEntries();
        }
        for (int left = Math.min(CHECKS_PER_SLICE, dueAccounts.size()); left > 0; left--) {
            int accountId = dueAccounts.removeFirst();
            if (!checkAccount(sql, accountId)) {
                dueAccounts.addLast(accountId);
            }
        }
    }

    @Override
    public List<String> checkAll() {
        return recovery.transact(sql -> {
            for (DealId deal : allDeals(sql)) {
                if (!checkDeal(sql, deal)) {
                    recounts.get(deal).finish(new JournalStore(sql));
                    checkDeal(sql, deal);
                }
            }
            allAccounts(sql).forEach(accountId -> checkAccount(sql, accountId));
            return Stream.of(Recovery.AUDIT, HoldCheck.KIND)
                    .flatMap(kind -> new OpenItems(sql).open(kind).stream())
                    .map(item -> item.difference.deal() + ": " + item.difference.description())
                    .toList();
        });
    }

    /** Keeps the status current between rounds. */
    private void recheckItems(Transaction sql) {
        reportedDeals(sql).limit(CHECKS_PER_SLICE).forEach(deal -> checkDeal(sql, deal));
        reportedAccounts(sql).limit(CHECKS_PER_SLICE).forEach(accountId -> checkAccount(sql, accountId));
    }

    private Set<DealId> allDeals(Transaction sql) {
        Set<DealId> all = new LinkedHashSet<>(new JournalStore(sql).dealsHolding());
        all.addAll(deals.open(sql));
        reportedDeals(sql).forEach(all::add);
        recounts.keySet().retainAll(all);
        return all;
    }

    private Set<Integer> allAccounts(Transaction sql) {
        Set<Integer> all = new TreeSet<>(new JournalStore(sql).accountsHolding());
        all.addAll(runtime.venue().obligations().accountsHeldBy(runtime.client().senderId()));
        reportedAccounts(sql).forEach(all::add);
        return all;
    }

    private static Stream<DealId> reportedDeals(Transaction sql) {
        return new OpenItems(sql).open(Recovery.AUDIT).stream().map(SelfAudit::dealOf);
    }

    private static Stream<Integer> reportedAccounts(Transaction sql) {
        return new OpenItems(sql)
                .open(HoldCheck.KIND).stream()
                        .map(item -> item.difference.accounts().getFirst());
    }

    private static DealId dealOf(OpenItem item) {
        return new DealId(DealHooks.kind(item.difference.key()), DealHooks.number(item.difference.key()));
    }

    /** Returns false if the deal has more unread entries than one check may read. */
    private boolean checkDeal(Transaction sql, DealId deal) {
        Recount recount = recountOf(sql, deal);
        if (!recount.advance(new JournalStore(sql))) {
            return false;
        }
        Optional<Difference> difference =
                new DealCheck(sql, deals, deal, recount.balances(), recount.debtsMicros()).difference();
        if (difference.isEmpty()) {
            recount.checkpointIfDue(new JournalStore(sql));
        }
        report(sql, Recovery.AUDIT, deal.toString(), difference);
        return true;
    }

    private Recount recountOf(Transaction sql, DealId deal) {
        return recounts.computeIfAbsent(deal, _ -> new Recount(deals, deal, new JournalStore(sql)));
    }

    /** Returns false if the account cannot be compared just now. */
    private boolean checkAccount(Transaction sql, int accountId) {
        HoldCheck check = new HoldCheck(sql, runtime, accountId);
        if (!check.isComparable()) {
            return false;
        }
        report(sql, HoldCheck.KIND, check.key(), check.difference());
        return true;
    }

    private void report(Transaction sql, String kind, String key, Optional<Difference> found) {
        OpenItems items = new OpenItems(sql);
        Optional<Difference> difference = found.filter(each -> !items.isDismissed(each));
        Optional<OpenItem> open = items.find(kind, key);
        difference.ifPresentOrElse(items::report, () -> open.ifPresent(items::closeVanished));
        if (difference.isPresent() != open.isPresent()) {
            recovery.onFreezeChanged(sql);
        }
    }

    private Optional<String> decideDeal(Transaction sql, OpenItem item, DecideItem decision) {
        DealId deal = dealOf(item);
        if (decision.decision() == ItemDecision.BOOK) {
            Recount recount = recountOf(sql, deal).finish(new JournalStore(sql));
            DealCheck check = new DealCheck(sql, deals, deal, recount.balances(), recount.debtsMicros());
            requireUnchanged(item, check.difference());
            check.book(TimeUnit.NANOSECONDS.toSeconds(
                    runtime.venue().venue().venueTimeNs(runtime.venue().estimatedLogNs())));
            item.difference.accounts().forEach(accountId -> checkAccount(sql, accountId));
        }
        recovery.onFreezeChanged(sql);
        return Optional.of(Recovery.outcomeOf(decision));
    }

    private Optional<String> decideAccount(Transaction sql, OpenItem item, DecideItem decision) {
        if (decision.decision() == ItemDecision.BOOK) {
            HoldCheck check =
                    new HoldCheck(sql, runtime, item.difference.accounts().getFirst());
            requireUnchanged(item, check.isComparable() ? check.difference() : Optional.empty());
            // A wrong journal would otherwise move the customer's cash.
            for (OpenItem frozen : new OpenItems(sql).open(Recovery.AUDIT)) {
                if (frozen.difference.accounts().contains(check.accountId())) {
                    throw ApiException.invalid("decision", "must wait for the decision on item " + frozen.id);
                }
            }
            recovery.alignHold(sql, item, check.surplusMicros());
        }
        return Optional.of(Recovery.outcomeOf(decision));
    }

    /** An operator books the amounts that the item has shown, and no others. */
    private static void requireUnchanged(OpenItem item, Optional<Difference> present) {
        if (present.filter(found -> found.data().equals(item.difference.data())).isEmpty()) {
            throw ApiException.invalid("item_id", "names an item whose amounts may have changed; list the items again");
        }
    }
}
