package org.calx.grid.job;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.job.workloads.Funds;
import org.calx.grid.market.JobRentals;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Wish;
import org.calx.service.method.ApiException;

/** Jobs that wait for machines, a volume or money. They have no lease, so they hold nothing and cost nothing. */
public record JobQueue(Grid grid, Jobs jobs, JobRentals rentals, Volumes volumes) {
    private static final Duration MAX_WAIT = Duration.ofDays(7);
    private static final int MAX_JOBS_PER_ACCOUNT = 2 * Batching.MAX_JOBS;
    private static final long MAX_CHARS_PER_ACCOUNT = 2L * TaskFile.MAX_ARRAY_CHARS;

    /** Each kind is matched once in an account's turn. */
    private static final int MAX_KINDS_PER_ACCOUNT = 32;

    private static final int MAX_ACCOUNTS_PER_SECOND = 20;
    private static final int MAX_STARTS_PER_TURN = 50;

    /** An account's waiting jobs, oldest first. */
    public static List<Job> waiting(Grid grid, int accountId) {
        return grid.jobs.open().stream()
                .filter(job -> job.accountId == accountId && job.isWaiting())
                .toList();
    }

    /** The allowance that an account's waiting jobs, and those with a deadline, will need. */
    public static BigDecimal maxTotal(Grid grid, int accountId) {
        long earlyRunsMicros = grid.jobs.open().stream()
                .filter(job -> job.accountId == accountId && job.deadline != null)
                .mapToLong(job -> Math.max(0, job.deadline.budgetMicros - job.deadline.spentMicros)
                        + (job.isWaiting() ? 0 : grid.leases.get(job.leaseId).pendingMicros))
                .sum();
        return waiting(grid, accountId).stream()
                .flatMap(job -> job.wish.choices().stream().limit(1).map(choice -> choice.maxTotal()
                        .max(Amounts.decimal(job.budgetMicros))))
                .reduce(Amounts.decimal(earlyRunsMicros), BigDecimal::add);
    }

    /** Numbers and stores new jobs of one account. */
    void add(List<Job> added, Wish wish) {
        int accountId = added.getFirst().accountId;
        added.forEach(job -> job.wish = wish);
        List<Job> all =
                Stream.concat(waiting(grid, accountId).stream(), added.stream()).toList();
        if (all.size() > MAX_JOBS_PER_ACCOUNT
                || all.stream().mapToLong(JobQueue::chars).sum() > MAX_CHARS_PER_ACCOUNT
                || all.stream().map(JobQueue::kind).distinct().count() > MAX_KINDS_PER_ACCOUNT) {
            throw GridErrors.LIMIT_REACHED.because("an account has at most " + MAX_JOBS_PER_ACCOUNT
                    + " waiting jobs, with " + MAX_KINDS_PER_ACCOUNT + " kinds of resources and "
                    + MAX_CHARS_PER_ACCOUNT + " characters of scripts and variables");
        }
        // An account costs nothing, and waiting jobs take the service's memory.
        if (wish.leaseId() == 0
                && grid.cardCredit.cashMicros(accountId) <= 0
                && grid.cardCredit.usableMicros(accountId) == 0
                && grid.account(accountId).heldMicros() == 0) {
            throw GridErrors.OVER_BUDGET.because("a job waits only for an account that has cash or card credit");
        }
        for (Job job : added) {
            job.submittedS = grid.nowS();
            volumes.create(grid.jobs.add(job));
        }
    }

    /**
     * Numbers and stores new jobs with a deadline, and books the fallback of each.
     *
     * @throws ApiException unless there are machines and cash for all
     */
    void reserve(List<Job> added, Wish wish, BigDecimal maxTotal) {
        Job first = added.getFirst();
        first.wish = wish;
        JobRentals.FallbackRent rent = rentals.fallbackRent(first, added.size());
        requireMoney(first, Amounts.decimal(rent.heldMicros()), rent.cardCreditMicros());
        rentals.hours().checkBudget(first.accountId, rent.heldMicros());
        for (Job job : added) {
            job.wish = wish;
            job.submittedS = grid.nowS();
            job.deadline.budgetMicros = Amounts.micros("max_total", maxTotal);
            Lease fallback = lease(job, wish, job.requestId);
            jobs.place(grid.jobs.add(job), fallback);
            volumes.give(job);
        }
    }

    private static long chars(Job job) {
        return job.setup.length() + job.command.length() + job.env.toString().length();
    }

    private static List<Object> kind(Job job) {
        return List.of(job.wish, job.needs, job.nodes, job.deadline == null ? 0 : job.deadline.fallbackS());
    }

    /** Gives the accounts their turns, those first that have gone longest without one. Call it every second. */
    public void doWork() {
        long nowS = grid.nowS();
        grid.jobs.open().stream()
                .filter(Job::isWaiting)
                .collect(Collectors.groupingBy(job -> job.accountId))
                .values()
                .stream()
                .sorted(Comparator.<List<Job>>comparingLong(own -> own.getFirst().triedS)
                        .thenComparingLong(own -> own.getFirst().id))
                .limit(MAX_ACCOUNTS_PER_SECOND)
                .sorted(Comparator.comparingLong(own -> own.getFirst().id))
                .forEach(own -> grid.transact(() -> {
                    own.forEach(job -> job.triedS = nowS);
                    startSome(own);
                    return null;
                }));
    }

    private void startSome(List<Job> own) {
        VolumeClaims claims = new VolumeClaims(volumes, own.getFirst().accountId);
        Map<List<Object>, String> refusals = new HashMap<>();
        int starts = 0;
        for (Job job : own) {
            Optional<String> obstacle = Optional.of(Ownership.ORPHANED)
                    .filter(_ -> grid.ownership.isPaused(job))
                    .or(() -> claims.obstacle(job.id, job.volumes.values(), job.readOnlyVolumes))
                    .or(() -> Optional.ofNullable(refusals.get(kind(job))));
            if (obstacle.isEmpty()) {
                obstacle = start(job);
                obstacle.ifPresent(reason -> refusals.put(kind(job), reason));
                starts += obstacle.isEmpty() ? 1 : 0;
            }
            job.waitReason = obstacle.orElse(null);
            if (job.isWaiting() && job.serviceId == 0) {
                limitWait(job);
            }
            if (job.isOpen()) {
                claims.add(job);
            }
            if (starts == MAX_STARTS_PER_TURN) {
                return;
            }
        }
    }

    private void limitWait(Job job) {
        long endS = grid.outages().endS(job.submittedS, MAX_WAIT.toSeconds());
        if (grid.nowS() >= endS) {
            grid.finish(job, JobState.FAILED, "it waited for " + MAX_WAIT.toDays() + " days: " + job.waitReason);
        } else if (job.hasRun && job.deadline == null && job.waitReason != null) {
            job.waitReason += "; it continues if it can start by " + Instant.ofEpochSecond(endS);
        }
    }

    /** @return why it goes on waiting */
    private Optional<String> start(Job job) {
        if (!grid.isActive(job.accountId)) {
            return Optional.of("the account is not active");
        }
        if (grid.nowS() < job.retryS) {
            return Optional.ofNullable(job.message);
        }
        try {
            grid.actor.set(job.accountId, job.userId);
            if (job.wish.leaseId() == 0) {
                requireMoney(job, rentals.held(job), rentals.cardCreditMicros(job));
            }
            // The id is longer than any of a caller's, and new after a rejected hold.
            Lease lease = lease(job, job.wish, Digests.hex("job " + job.id) + "." + job.retryS);
            jobs.place(job, lease);
            volumes.give(job);
        } catch (ApiException e) {
            boolean isInterrupted = job.attempt > 1 && job.isWaiting() && job.budgetMicros > 0;
            if (isInterrupted
                    || Stream.of(GridErrors.NO_CAPACITY, GridErrors.OVER_BUDGET, GridErrors.LIMIT_REACHED)
                            .anyMatch(e.error()::equals)) {
                return Optional.of(e.reason());
            }
            grid.finish(job, JobState.FAILED, e.reason());
        }
        return Optional.empty();
    }

    /** The lease that a job gets now, which is rented unless it is the buyer's. @throws ApiException if there is none */
    Lease lease(Job job, Wish wish, String requestId) {
        if (wish.leaseId() != 0) {
            Lease named = rentals.hours().held(job.accountId, wish.leaseId());
            // A job that has waited goes where those on its lease have gone meanwhile.
            while (job.wish != null && named.use.heirId != 0) {
                named = rentals.hours().held(job.accountId, named.use.heirId);
            }
            return Jobs.usable(named);
        }
        Lease lease = rentals.rent(job, wish, requestId);
        Optional<Long> maxPriceMicros = wish.maxPrice().map(max -> Amounts.micros("max_price", max));
        lease.limitPrice(maxPriceMicros.orElse(null));
        lease.use.awaitedPriceMicros = job.attempt > 1 ? maxPriceMicros.orElse(0L) : 0;
        job.isRequeued = lease.tier == Tier.SPOT;
        if (job.budgetMicros > 0) {
            rentals.hours().renewWithin(lease, job.budgetMicros);
        }
        return lease;
    }

    /** A hold that the exchange would reject leaves a lease behind, so it is not asked for. */
    private void requireMoney(Job job, BigDecimal total, long cardCreditMicros) {
        new Funds(grid.runtime, grid.settings, grid.customers)
                .shortage(job.accountId, Amounts.micros("total", total), cardCreditMicros)
                .ifPresent(reason -> {
                    throw GridErrors.OVER_BUDGET.because(reason);
                });
    }
}
