package org.calx.grid.job;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.calx.grid.state.Account;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Notifier;
import org.calx.service.account.Notice;
import org.calx.support.limits.TrustLevel;

/** Deletes the volumes that an account keeps above its quota if it is unfunded or does not pay for them, after two notices. Needs a transaction. */
record VolumeExpiry(GridClock clock, Customers customers, Notifier notifier, Table<Account> accounts, Volumes volumes) {
    private static final long NOTICE_S = Duration.ofDays(30).toSeconds();
    private static final long REMINDER_S = Duration.ofDays(7).toSeconds();

    /** Starts, ends or enforces each account's deadline. */
    void check() {
        List.copyOf(accounts.open()).stream()
                .filter(account -> account.volumesDueS != 0 || !account.volumes.isEmpty())
                .forEach(this::check);
    }

    private void check(Account account) {
        volumes.tidyIdle(id(account));
        long nowS = clock.nowS();
        // A restricted account cannot save its volumes.
        if (!isAboveQuota(account) || !customers.isActive(id(account))) {
            if (account.volumesDueS != 0) {
                account.volumesDueS = 0;
            }
        } else if (account.volumesDueS == 0) {
            announce(account, nowS + NOTICE_S, false);
        } else if (!account.isRemindedOfVolumes && nowS >= account.volumesDueS - REMINDER_S) {
            // Counted from now, since the service may have been down.
            announce(account, nowS + REMINDER_S, true);
        } else if (nowS >= account.volumesDueS) {
            deleteLargest(account);
        }
    }

    private boolean isAboveQuota(Account account) {
        return (volumes.files().shares.level(id(account)) == TrustLevel.UNFUNDED
                        || account.storagePlan != null && account.storagePlan.isUnpaid)
                && storedBytes(account) > volumes.files().shares.quotaBytes(id(account));
    }

    /** Versions share pieces, so only the storage knows what several of them take. */
    private long storedBytes(Account account) {
        return account.volumes.keySet().stream()
                .mapToLong(name -> hasOldVersions(account, name)
                        ? volumes.files().shares.bySpace(id(account)).getOrDefault(FileStore.VOLUME + name, 0L)
                        : account.volumes.get(name).bytes())
                .sum();
    }

    private boolean hasOldVersions(Account account, String name) {
        return volumes.versions().read(id(account), name).versions.size() > 1;
    }

    private void announce(Account account, long dueS, boolean isReminder) {
        account.volumesDueS = dueS;
        account.isRemindedOfVolumes = isReminder;
        notify(
                account,
                Notice.of(Notice.Topic.STANDING).inState("volumes_expiring").by(dueS));
    }

    private void deleteLargest(Account account) {

        List<String> largestFirst = account.volumes.keySet().stream()
                .sorted(Comparator.comparingLong(
                        name -> -account.volumes.get(name).bytes()))
                .toList();
        List<String> withOldVersions = largestFirst.stream()
                .filter(name -> hasOldVersions(account, name))
                .toList();
        withOldVersions.forEach(name -> volumes.keep(id(account), name, 1));
        for (String name : largestFirst) {
            // Waits for a job that needs the largest, since deleting smaller ones in its place would lose more.
            if (!isAboveQuota(account) || volumes.whyNeeded(id(account), name).isPresent()) {
                break;
            }
            volumes.remove(id(account), name);
        }
        if (account.volumes.size() < largestFirst.size() || !withOldVersions.isEmpty()) {
            notify(account, Notice.of(Notice.Topic.STANDING).inState("volumes_deleted"));
        }
    }

    private void notify(Account account, Notice notice) {
        notifier.add(id(account), "volumes " + account.id + " " + clock.nowS(), notice);
    }

    private static int id(Account account) {
        return Math.toIntExact(account.id);
    }
}
