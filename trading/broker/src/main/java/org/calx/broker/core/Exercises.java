package org.calx.broker.core;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Series;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.Exercise;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.setup.Setup;
import org.calx.model.Side;

/**
 * Clients' early exercises. A venue knows only the broker's net position, so it gets as much of a request as the broker is long
 * there. The rest offsets within the broker, and is assigned to its own writers.
 */
final class Exercises {
    private final State state;
    private final Credit credit;
    private final Moves moves;

    Exercises(State state, Credit credit, Moves moves) {
        this.state = state;
        this.credit = credit;
        this.moves = moves;
    }

    void request(Change.ExerciseOption request) {
        Client client = state.client(request.client());
        Market option = state.market(request.instrument());
        if (isRepeated(request)) {
            return;
        }
        check(client, option, request.lots());
        Map<Listing, Long> atVenues = new LinkedHashMap<>();
        long left = request.lots();
        for (Listing listing : option.listings) {
            VenueAccount account = listing.route.accountOf(client);
            long held = account.isClients()
                    ? account.lots(listing)
                    : listing.positionLots - listing.route.clientLots(listing);
            long lots = Math.min(left, held - pendingLots(state, option, part -> isIn(part, listing, account)));
            if (lots > 0) {
                checkVenue(listing, account, lots);
                atVenues.put(listing, lots);
                left -= lots;
            }
        }
        if (left > 0 && VenueAccounts.hasOwn(client, option)) {
            throw new BrokerException(
                    BrokerException.Reason.UNAVAILABLE, "the venues' ledgers do not show these lots yet");
        }
        atVenues.forEach((listing, lots) -> {
            long id = add(request, listing.route.name(), lots, Exercise.Status.PENDING);
            Setup.Contract contract = listing.contract;
            long venueLots = lots / contract.lotSize();
            state.call(
                    listing.route,
                    listing.route.accountOf(client),
                    port -> port.exercise(id, contract.symbol(), venueLots),
                    own -> own.exercise(id, contract.symbol(), venueLots));
        });
        if (left > 0) {
            add(request, "", left, Exercise.Status.DONE);
            Map<Client, Long> writers = moves.proRata(option, -1, left);
            moves.exercise(client, option, left);
            writers.forEach((writer, lots) -> moves.exercise(writer, option, lots));
        }
    }

    private boolean isIn(Exercise part, Listing listing, VenueAccount account) {
        return part.venue().equals(listing.route.name())
                && listing.route.accountOf(state.client(part.client())) == account;
    }

    private long add(Change.ExerciseOption request, String venue, long lots, Exercise.Status status) {
        long id = state.nextId();
        state.exercises.put(
                id,
                new Exercise(
                        id,
                        request.client(),
                        request.reference(),
                        request.instrument(),
                        venue,
                        lots,
                        status,
                        "",
                        state.nowNs));
        return id;
    }

    private boolean isRepeated(Change.ExerciseOption request) {
        Intake.checkId(request.reference());
        List<Exercise> parts = state.exercises.values().stream()
                .filter(part -> part.client().equals(request.client())
                        && part.reference().equals(request.reference()))
                .toList();
        if (!parts.isEmpty()
                && (!parts.getFirst().instrument().equals(request.instrument())
                        || parts.stream().mapToLong(Exercise::lots).sum() != request.lots())) {
            throw new BrokerException(
                    BrokerException.Reason.DUPLICATE_ID, "the reference " + request.reference() + " has other terms");
        }
        return !parts.isEmpty();
    }

    /** The lots that venues have been asked to exercise and have not answered. */
    static long pendingLots(State state, Market option, Predicate<Exercise> which) {
        return state.exercises.values().stream()
                .filter(part -> part.status() == Exercise.Status.PENDING
                        && part.instrument().equals(option.name()))
                .filter(which)
                .mapToLong(Exercise::lots)
                .sum();
    }

    private void check(Client client, Market option, long lots) {
        State.require(
                moves.isExercisable(option) && option.series.isAmerican(),
                option.name() + " is not an American option");
        Market future = state.market(option.series.exercisedInto());
        Intake.checkTradable(option);
        Intake.checkTradable(future);
        State.require(lots > 0, "lots must be positive");
        State.require(
                Moves.isInTheMoney(option, future.markMicros),
                option.name() + " is not in the money, so trading " + future.name() + " is cheaper");
        if (pendingLots(state, option, part -> part.client().equals(client.name())) > 0) {
            throw new BrokerException(BrokerException.Reason.UNAVAILABLE, "an earlier exercise is still pending");
        }
        long free = -Credit.worstLots(client, option, Side.SELL);
        if (lots > free) {
            throw new BrokerException(
                    BrokerException.Reason.POSITION_LIMIT,
                    client.name() + " has " + Math.max(0, free) + " lots that are not on offer");
        }
        Side side = option.series.kind() == Series.Kind.CALL ? Side.BUY : Side.SELL;
        credit.checkExercise(client, option, future, side, lots);
    }

    private static void checkVenue(Listing listing, VenueAccount account, long lots) {
        Route route = listing.route;
        State.require(
                route.follows && lots % listing.contract.lotSize() == 0,
                "the broker cannot exercise these lots at " + route.name());
        if (route.status != Route.Status.READY || !route.hasToday || !account.fault.isEmpty()) {
            throw new BrokerException(BrokerException.Reason.UNAVAILABLE, route.name() + " is not connected");
        }
    }

    /** Books a venue's exercise of the broker's lots to the client that asked for it. @return false if none did */
    boolean onExercised(Listing listing, VenueAccount account, long lots) {
        Optional<Exercise> asked = state.exercises.values().stream()
                .filter(part -> isOpen(part)
                        && isIn(part, listing, account)
                        && part.instrument().equals(listing.market.name())
                        && part.lots() == lots)
                .min(Comparator.comparing(Exercise::status));
        asked.ifPresent(part -> {
            end(part, Exercise.Status.DONE, "");
            moves.exercise(state.client(part.client()), listing.market, lots);
        });
        return asked.isPresent();
    }

    void onRejected(VenueNews.NotExercised answer) {
        if (state.exercises.get(answer.requestId()) instanceof Exercise part && isOpen(part)) {
            end(part, Exercise.Status.REJECTED, answer.reason());
        }
    }

    private static boolean isOpen(Exercise part) {
        return part.status() == Exercise.Status.PENDING || part.status() == Exercise.Status.UNKNOWN;
    }

    private void end(Exercise part, Exercise.Status status, String reason) {
        state.exercises.put(part.exerciseId(), part.with(status, reason));
        state.route(part.venue()).breaks.remove("exercise " + part.exerciseId());
    }

    /** A request has no id at the venue, so it is never sent again. */
    void onTime() {
        state.exercises.replaceAll((id, part) -> {
            Route route = state.routes.get(part.venue());
            if (part.status() != Exercise.Status.PENDING
                    || route == null
                    || !route.hasToday
                    || state.nowNs - Math.max(part.sentNs(), route.todayNs)
                            < state.policy().lostAfterNs()) {
                return part;
            }
            route.flag(
                    "exercise " + id,
                    "of %d %s for %s is not in the venue's ledger"
                            .formatted(part.lots(), part.instrument(), part.client()));
            return part.with(Exercise.Status.UNKNOWN, "");
        });
    }
}
