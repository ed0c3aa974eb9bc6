package org.calx.grid.money;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.grid.api.Billing.SetUserBudget;
import org.calx.grid.api.Billing.UserSpending;
import org.calx.grid.api.GridErrors;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Deployment;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;

/** The monthly budgets of an account's users, which follow the rules of the account's own. */
public record UserBudgets(Grid grid) {
    /** Sets or removes a budget. Leases that exist go on. */
    public void set(SetUserBudget request) {
        Long micros =
                request.amount().map(amount -> Amounts.micros("amount", amount)).orElse(null);
        grid.account(request.accountId()).userBudgetsMicros.compute(request.userId(), (_, _) -> micros);
    }

    /** The users who have a budget, or have spent this month. */
    public List<UserSpending> list(Account account) {
        Set<Integer> users = new TreeSet<>(account.userBudgetsMicros.keySet());
        users.addAll(grid.sql()
                .query(
                        "SELECT person FROM user_spending WHERE account = ? AND month = ?",
                        row -> row.getInt(1),
                        account.accountId,
                        month()));
        account.leases.forEach(lease -> users.add(lease.userId));
        account.orders.forEach(order -> users.add(order.userId));
        users.remove(0);
        return users.stream()
                .map(user -> new UserSpending(
                        user,
                        Optional.ofNullable(account.userBudgetsMicros.get(user)).map(Amounts::decimal),
                        Amounts.decimal(billedMicros(account, user)),
                        Amounts.decimal(heldMicros(account, user))))
                .toList();
    }

    /** @throws ApiException if the user who asks has a budget, or is no admin */
    public void requireUnlimited(int accountId) {
        if (budgetMicros(accountId) != null) {
            throw GridErrors.NOT_AUTHORISED.because("a user with a budget cannot change the account's");
        }
        if (!grid.actor.isAdmin()) {
            throw GridErrors.NOT_AUTHORISED.because("only an admin changes the account's budget");
        }
    }

    /** @throws ApiException if a change of the lease would not count against the budget of the user who asks */
    public void requireOwn(Lease lease) {
        if (budgetMicros(lease.accountId) != null && lease.userId != grid.actor.userOf(lease.accountId)) {
            throw GridErrors.OVER_BUDGET.because(
                    "a user with a budget extends, resells and releases only their own leases");
        }
    }

    /** @throws ApiException if what the service rents would not count against the budget of the user who asks */
    public void requireOwn(Deployment service) {
        if (budgetMicros(service.accountId) != null && service.userId != grid.actor.userOf(service.accountId)) {
            throw GridErrors.OVER_BUDGET.because("a user with a budget changes only their own services");
        }
    }

    void check(int accountId, long micros) {
        Long budgetMicros = budgetMicros(accountId);
        if (budgetMicros == null) {
            return;
        }
        Account account = grid.account(accountId);
        int user = grid.actor.userOf(accountId);
        long leftMicros = leftMicros(account, user);
        if (micros > leftMicros) {
            throw GridErrors.OVER_BUDGET.because(
                    "this costs up to %s, and %s is left of the user's monthly budget of %s"
                            .formatted(
                                    Amounts.decimal(micros),
                                    Amounts.decimal(leftMicros),
                                    Amounts.decimal(budgetMicros)));
        }
    }

    /** What is left this month to a user who has a budget. */
    public long leftMicros(Account account, int user) {
        return Math.max(
                0, account.userBudgetsMicros.get(user) - billedMicros(account, user) - heldMicros(account, user));
    }

    /** Counts an amount against the budget of a lease's user. */
    public void charge(Lease lease, long micros) {
        if (lease.userId != 0) {
            grid.sql().update("""
                INSERT INTO user_spending VALUES (?, ?, ?, ?)
                ON CONFLICT (account, month, person) DO UPDATE SET micros = user_spending.micros + excluded.micros""", lease.accountId, month(), lease.userId, micros);
        }
    }

    private Long budgetMicros(int accountId) {
        Account account = grid.accounts.get(accountId);
        return account == null ? null : account.userBudgetsMicros.get(grid.actor.userOf(accountId));
    }

    private long billedMicros(Account account, int user) {
        return grid.sql()
                .number(
                        "SELECT micros FROM user_spending WHERE account = ? AND month = ? AND person = ?",
                        account.accountId,
                        month(),
                        user);
    }

    private static long heldMicros(Account account, int user) {
        return account.leases.stream()
                        .filter(lease -> lease.userId == user)
                        .mapToLong(lease -> lease.heldMicros + lease.pendingMicros)
                        .sum()
                + account.orders.stream()
                        .filter(order -> order.userId == user)
                        .mapToLong(order -> order.heldMicros)
                        .sum();
    }

    private String month() {
        return YearMonth.from(Instant.ofEpochSecond(grid.nowS()).atOffset(ZoneOffset.UTC))
                .toString();
    }
}
