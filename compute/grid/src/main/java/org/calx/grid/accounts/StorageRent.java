package org.calx.grid.accounts;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.calx.annotation.Internal;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.internal.Storage.SetStorageLimit;
import org.calx.grid.job.StoredFiles;
import org.calx.grid.job.workloads.Funds;
import org.calx.grid.money.Bills;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.StorageSale;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.StoragePlan;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.history.Losses;
import org.calx.service.method.ApiException;
import org.calx.service.money.journal.Period;
import org.jspecify.annotations.NullMarked;

/**
 * Sells storage above the free quota. It counts each account's excess every hour, and charges it every day. A charge that the account
 * cannot pay waits, so that a small storage bill never makes it a debtor.
 */
@Internal
@NullMarked
public record StorageRent(
        Transactions transactions,
        GridClock clock,
        MarketPolicy policy,
        Funds funds,
        Bills bills,
        GridJournal journal,
        StoredFiles files) {
    private static final long MONTH_S = 730 * Amounts.HOUR_S;
    private static final long YEAR_MONTHS = 12;
    private static final long DAY_S = Duration.ofDays(1).toSeconds();

    /** Replaces an account's price and cap, after charging what it has used at the old price. It needs a transaction. */
    public void set(int accountId, SetStorageLimit request) {
        Account account = funds.customers().account(accountId);
        StoragePlan old = account.storagePlan;
        long usedGb = files.excessGb(accountId);
        if (old != null && request.maxGb() < Math.min(usedGb, old.maxGb)) {
            throw GridErrors.WRONG_STATE.because(
                    "the account stores " + usedGb + " GB above its free quota; delete files first");
        }
        StoragePlan plan = request.maxGb() == 0 ? null : accept(accountId, request);
        if (old != null) {
            meter(account, old);
            if (!charge(account, old)) {
                throw GridErrors.OVER_BUDGET.because(
                        "the account lacks the cash or allowance for the storage that it has used");
            }
        }
        account.storagePlan = plan;
        applyCaps();
    }

    private StoragePlan accept(int accountId, SetStorageLimit request) {
        StoragePlan plan = new StoragePlan();
        plan.maxGb = request.maxGb();
        plan.priceMicros = policy.storagePriceMicros();
        plan.taxBps = policy.taxRules().flat(clock.nowS()).bps();
        plan.meteredS = clock.nowS();
        plan.billedS = plan.meteredS;
        long maxGb = plan.priceMicros == 0 ? 0 : files.maxExcessGb(accountId);
        if (plan.maxGb > maxGb) {
            throw GridErrors.LIMIT_REACHED.because("this venue sells an account at most " + maxGb + " GB of storage");
        }
        BigDecimal price = Amounts.decimal(plan.priceMicros);
        if (request.price().filter(named -> named.compareTo(price) == 0).isEmpty()) {
            throw ApiException.invalid("price", "must be the present price, " + price);
        }
        long monthMicros = sale(accountId, plan, plan.maxGb * MONTH_S).micros();
        if (!canPay(accountId, monthMicros)) {
            throw GridErrors.OVER_BUDGET.because(
                    "a month at this cap needs cash and allowance of " + Amounts.decimal(monthMicros));
        }
        bills.checkBudget(accountId, monthMicros);
        return plan;
    }

    /** Returns the allowance that a year at an account's cap needs, at most. It needs a transaction. */
    public long allowanceMicros(int accountId) {
        Account account = funds.customers().accounts().get(accountId);
        StoragePlan plan = account == null ? null : account.storagePlan;
        return plan == null
                ? 0
                : sale(accountId, plan, plan.unbilledGbS + YEAR_MONTHS * plan.maxGb * MONTH_S)
                        .micros();
    }

    /** Counts and charges what is due. Call it every minute. */
    public void doWork() {
        long nowS = clock.nowS();
        List<Account> due = payers().stream()
                .filter(account -> account.storagePlan.isUnpaid
                        || account.storagePlan.meteredS / Amounts.HOUR_S < nowS / Amounts.HOUR_S)
                .toList();
        for (Account account : due) {
            transactions.transact(() -> advance(account, account.storagePlan));
        }
        applyCaps();
    }

    private boolean advance(Account account, StoragePlan plan) {
        if (plan.meteredS / Amounts.HOUR_S < clock.nowS() / Amounts.HOUR_S) {
            meter(account, plan);
        }
        boolean isUnpaid = plan.billedS / DAY_S < clock.nowS() / DAY_S && !charge(account, plan);
        if (isUnpaid != plan.isUnpaid) {
            account.storagePlan.isUnpaid = isUnpaid;
        }
        return isUnpaid;
    }

    private List<Account> payers() {
        return funds.customers().accounts().open().stream()
                .filter(account -> account.storagePlan != null)
                .toList();
    }

    private void applyCaps() {
        files.setPaidGb(payers().stream()
                .collect(Collectors.toMap(
                        account -> account.accountId,
                        account -> account.storagePlan.isUnpaid ? 0 : account.storagePlan.maxGb)));
    }

    /** Hours in which the service or its storage was away are free. */
    private void meter(Account account, StoragePlan plan) {
        long seconds = Math.clamp(clock.nowS() - plan.meteredS, 0, Amounts.HOUR_S);
        boolean mayBeCharged = lastLossS() >= plan.meteredS;
        plan.meteredS = clock.nowS();
        if (mayBeCharged) {
            // The store may have lost the charge for this time.
            plan.unbilledGbS = 0;
            plan.billedS = plan.meteredS;
            return;
        }
        try {
            plan.unbilledGbS += Math.min(files.excessGb(account.accountId), plan.maxGb) * seconds;
        } catch (ApiException _) {
            // The bucket does not answer.
        }
    }

    private long lastLossS() {
        return Losses.last(transactions.sql())
                .map(loss -> funds.runtime().venue().venue().venueTimeNs(loss.toNs()))
                .map(TimeUnit.NANOSECONDS::toSeconds)
                .orElse(0L);
    }

    /** Returns false if the account cannot pay now. */
    private boolean charge(Account account, StoragePlan plan) {
        StorageSale sale = sale(account.accountId, plan, plan.unbilledGbS);
        if (sale.micros() > 0) {
            if (account.owedMicros > 0 || !canPay(account.accountId, sale.micros())) {
                return false;
            }
            sale.post(journal, new Period(plan.billedS, plan.meteredS, plan.unbilledGbS));
        }
        plan.unbilledGbS = 0;
        plan.billedS = plan.meteredS;
        return true;
    }

    private boolean canPay(int accountId, long micros) {
        return funds.cashMicros(accountId) >= micros && funds.allowanceMicros(accountId) >= micros;
    }

    private StorageSale sale(int accountId, StoragePlan plan, long gbS) {
        long micros = BigInteger.valueOf(gbS)
                .multiply(BigInteger.valueOf(plan.priceMicros))
                .divide(BigInteger.valueOf(MONTH_S))
                .longValueExact();
        return StorageSale.of(transactions, policy.taxRules(), clock.nowS(), accountId, micros, plan.taxBps);
    }
}
