package org.calx.grid.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.fleet.queue.FairQueue;
import org.calx.grid.api.GridErrors;
import org.calx.grid.market.JobRentals;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.Want;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Ownership;
import org.calx.grid.state.Wish;
import org.calx.grid.state.parts.FairShares;
import org.calx.grid.state.parts.FairShares.Team;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.service.method.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Gives all waiting work its turns, in the order of {@link FairQueue}. Each kind of work is searched for once after a change, and again
 * after a pause that grows with the cost of doing so. A round that has used its searches goes on in the next second.
 */
public final class WorkQueue {
    private static final int SEARCHED_NODES_PER_ROUND = 50_000;
    private static final int MIN_SEARCHES_PER_ROUND = 10;
    private static final int SEARCHED_NODES_PER_PAUSE_S = 1_000;
    private static final long MAX_PAUSE_S = 60;
    private static final long FORGET_S = 600;
    private static final long ESTIMATE_STEP_S = 300;

    /** The waiting work in the order of the last round. */
    final List<Entry> entries = new ArrayList<>();

    private final Grid grid;
    private final QueueMarket market;
    private final Supplier<Stream<Waiter>> waiters;
    private final Map<Object, Outlook> outlooks = new HashMap<>();
    private final Set<Object> searched = new HashSet<>();
    private final List<Lease> booked = new ArrayList<>();
    private final Map<String, Ahead> ahead = new HashMap<>();
    private int searchesLeft = 1;
    private long refreshedS;
    private long dueS;

    /** Why a kind of work waits. It has a place if machines become free for it, and is demand unless its account is the obstacle. */
    private record Outlook(String reason, @Nullable Match earliest, boolean isDemand, long madeS) {}

    private record Ahead(int places, long unitS) {}

    /** Takes what lists the waiting work within a transaction. */
    public WorkQueue(JobRentals rentals, Supplier<Stream<Waiter>> waiters) {
        grid = rentals.grid();
        market = new QueueMarket(grid.clock, grid.supply, grid.tenancies, grid.shares, rentals);
        this.waiters = waiters;
        grid.onLoad(() -> dueS = 0);
    }

    /** Call it every second. */
    public void doWork() {
        long nowS = grid.nowS();
        int nodes = Math.max(1, grid.nodes.peekOpen().size());
        if (searchesLeft > 0) {
            if (!grid.transaction.takeQueueChange() && nowS < dueS) {
                return;
            }
            long pauseS = Math.min(MAX_PAUSE_S, (long) outlooks.size() * nodes / SEARCHED_NODES_PER_PAUSE_S);
            refreshedS = nowS > refreshedS + pauseS ? nowS : refreshedS;
            dueS = refreshedS + pauseS + 1;
            searched.clear();
        }
        searchesLeft = Math.max(MIN_SEARCHES_PER_ROUND, SEARCHED_NODES_PER_ROUND / nodes);
        grid.transact(this::round);
    }

    private List<Entry> round() {
        entries.clear();
        ahead.clear();
        booked.clear();
        grid.leases
                .open(lease -> lease.use.bookedFor != null && !lease.isOver())
                .forEach(booked::add);
        List<Entry> waiting = waiters.get()
                .map(waiter -> new Entry(waiter, waiter.request()))
                .sorted(Comparator.comparingLong(entry -> entry.request.sinceS()))
                .toList();
        for (Lease booking : booked) {
            if (booking.isLive() && waiting.stream().noneMatch(entry -> entry.booking == booking)) {
                market.rentals().hours().end(booking, "its work no longer waits");
            }
        }
        waiting.stream().mapToInt(entry -> entry.accountId).distinct().forEach(grid.shares::enter);
        dueS = waiting.isEmpty() ? Long.MAX_VALUE : dueS;
        Map<Integer, Team> teams = waiting.isEmpty() ? Map.of() : grid.shares.teams();
        FairQueue.serve(waiting, id -> teams.getOrDefault(id, new Team()).use());
        outlooks.values().removeIf(old -> old.madeS < grid.nowS() - FORGET_S);
        return entries;
    }

    /** One piece of work in one round. */
    final class Entry extends FairQueue.Work {
        final Waiter.Request request;
        final int accountId;
        final String model;
        final int units;
        String reason = "it waits for its turn";
        boolean isDemand;
        int place;
        long startS;

        @Nullable
        Lease booking;

        private final Waiter waiter;

        Entry(Waiter waiter, Waiter.Request request) {
            super(grid.relations.partyOf(request.work().accountId), request.priority());
            List<Wish.Choice> choices = request.wish().choices();
            model = choices.isEmpty() ? "" : choices.getFirst().demand().model().toUpperCase(Locale.ROOT);
            units = choices.isEmpty() ? 0 : choices.getFirst().demand().gpus();
            gpus = FairShares.gpus(model, units);
            this.waiter = waiter;
            this.request = request;
            accountId = request.work().accountId;
            for (Lease lease : booked) {
                booking = lease.accountId == accountId && request.name().equals(lease.use.bookedFor) ? lease : booking;
            }
            isBooked = booking != null;
        }

        @Override
        protected boolean takeTurn(boolean mayBook) {
            grid.actor.set(accountId, request.work().userId);
            Optional<String> obstacle = Optional.of(Ownership.ORPHANED)
                    .filter(_ -> grid.ownership.isPaused(request.work()))
                    .or(() -> Optional.of("the account is not active").filter(_ -> !grid.isActive(accountId)))
                    .or(waiter::obstacle);
            boolean hasStarted = obstacle.isEmpty() && (booking == null ? search() : start(booking));
            if (booking != null && booking.isLive() && (hasStarted || obstacle.isPresent())) {
                market.drop(booking);
            }
            booking = booking == null || booking.isOver() ? null : booking;
            if (!hasStarted) {
                reason = obstacle.orElse(reason);
                stand(obstacle.isEmpty() ? outlooks.get(request.kind()) : null, mayBook);
            }
            isBooked = booking != null;
            return hasStarted || place > 0;
        }

        private boolean start(Lease lease) {
            long nowS = grid.nowS();
            if (!lease.isLive()) {
                return false;
            }
            if (lease.startS != nowS) {
                market.advance(waiter, lease, refreshedS != nowS);
            }
            if (lease.startS > nowS) {
                dueS = Math.min(dueS, lease.startS);
                // Other machines, or its account's own hours, may be free sooner.
                return market.without(
                        lease, () -> waiter.start(Optional.empty()).isEmpty());
            }
            lease.use.bookedFor = null;
            if (!market.isLost(lease) && waiter.start(Optional.of(lease)).isEmpty() && !lease.jobs.isEmpty()) {
                lease.commitUntil(0);
                booking = null;
                return true;
            }
            market.drop(lease);
            return search();
        }

        private boolean search() {
            if (searchesLeft <= 0 || searched.contains(request.kind())) {
                return false;
            }
            searchesLeft--;
            Optional<String> refusal = waiter.start(Optional.empty());
            refusal.ifPresent(reason -> {
                searched.add(request.kind());
                outlooks.compute(
                        request.kind(), (_, old) -> old != null && old.madeS >= refreshedS ? old : look(reason));
            });
            return refusal.isEmpty();
        }

        private Outlook look(String reason) {
            long nowS = grid.nowS();
            searchesLeft -= MIN_SEARCHES_PER_ROUND / 2;
            if (request.wish().leaseId() != 0 || request.work() instanceof Job job && job.deadline != null) {
                return new Outlook(reason, null, false, nowS);
            }
            Match match;
            try {
                match = market.earliest(waiter, _ -> true, Long.MAX_VALUE);
            } catch (ApiException never) {
                if (never.error().equals(GridErrors.LIMIT_REACHED)) {
                    return new Outlook(never.reason(), null, false, nowS);
                }
                String why = "as offered now, no machine could ever run it: " + never.reason();
                return new Outlook(request.work() instanceof Job ? why : reason, null, true, nowS);
            }
            Optional<String> obstacle = request.wish().takesOnlySpot()
                    ? Optional.empty()
                    : market.rentals().shortage(accountId, match);
            boolean hasPlace = obstacle.isEmpty() && match.want().fromS() > nowS;
            return new Outlook(obstacle.orElse(reason), hasPlace ? match : null, obstacle.isEmpty(), nowS);
        }

        /** The machines of one model at one cluster have one booking at a time. */
        private void book(Match match) {
            long waitS = match.want().fromS() - grid.nowS();
            if (request.wish().takesOnlySpot()
                    || waitS > FairQueue.MAX_WAIT_S
                    || booked.stream()
                            .anyMatch(other -> other.use.bookedFor != null
                                    && !other.isOver()
                                    && other.clusterId == match.cluster().id
                                    && other.model.equals(match.want().model()))
                    || !searched.add(List.of(request.kind()))
                    || waitS >= MarketPolicy.NOTICE_S && market.isMoving(accountId, match)) {
                return;
            }
            try {
                booking = market.book(request, waiter.matchAt(match.want().fromS(), match.cluster()::equals));
                booked.add(booking);
            } catch (ApiException stale) {
                // The next outlook is fresh.
            }
        }

        /** The estimate spreads the hours of the work ahead over the cluster's GPUs. */
        private void stand(@Nullable Outlook outlook, boolean mayBook) {
            Ahead before = ahead.getOrDefault(model, new Ahead(0, 0));
            Match match = outlook == null ? null : outlook.earliest;
            if (mayBook && booking == null && match != null) {
                book(match);
            }
            reason = outlook == null ? reason : outlook.reason;
            isDemand = booking != null || outlook != null && outlook.isDemand;
            long lengthS = 0;
            if (booking != null) {
                startS = booking.startS;
                lengthS = booking.endS - startS;
                reason = "lease " + booking.id + " is booked for it";
            } else if (match != null) {
                Want want = match.want();
                int nodeUnits = match.placements().getFirst().node.spec.units();
                long delayS = before.unitS
                        / nodeUnits
                        / Math.max(1, match.cluster().nodes.size());
                startS = Math.ceilDiv(want.fromS() + delayS, ESTIMATE_STEP_S) * ESTIMATE_STEP_S;
                lengthS = want.toS() - want.fromS();
            }
            String note = "";
            if (lengthS > 0) {
                place = before.places + 1;
                ahead.put(model, new Ahead(place, before.unitS + units * lengthS));
                note = "; place " + place + " in the queue, estimated start " + Instant.ofEpochSecond(startS);
            }
            waiter.show(reason + note, booking != null);
            entries.add(this);
        }
    }
}
