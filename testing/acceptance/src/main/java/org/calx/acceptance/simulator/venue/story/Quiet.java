package org.calx.acceptance.simulator.venue.story;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.calx.service.money.journal.DealId;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.ItemState;
import org.jspecify.annotations.NullMarked;

/**
 * Knows whether anything is under way for a deal or an account. A check of what must have happened by now asks here, and has no wait or
 * grace period of its own.
 */
@NullMarked
public final class Quiet {
    /** The services follow a change within this time, and notify its parties. */
    public static final Duration ROUND = Duration.ofSeconds(11);

    /** Agents and services catch up within this time after a repair. */
    public static final Duration RECOVERY = Duration.ofMinutes(5);

    private static final Duration WAIT_STEP = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = ROUND.multipliedBy(3);
    private static final String UNANSWERED = "SELECT COUNT(*) FROM calx_payment WHERE state = 'SENT'";
    private static final String FREEZES =
            "SELECT COUNT(*) FROM calx_open_item WHERE is_open AND freezes AND item_key = ?";
    private static final String UNFINISHED_PAYMENTS =
            "SELECT account, to_account FROM calx_payment WHERE state = 'SENT' OR step = 'PAY' AND state <> 'DONE'";

    /** What can be under way. */
    private enum Work {
        RECOVERY("the venue has not recovered from a fault"),
        CHANGE("it has only just changed"),
        PAYMENT("a payment is not done"),
        OPEN_ITEM("an open item waits for the operator");

        private final String text;

        Work(String text) {
            this.text = text;
        }
    }

    private record Deal(String service, DealId id) {}

    private record Case(String check, String subject) {}

    private final World world;
    private final Map<Deal, Instant> changes = new HashMap<>();
    private final Map<Case, Work> postponed = new LinkedHashMap<>();
    private Instant lastChange = Instant.MIN;

    Quiet(World world) {
        this.world = world;
    }

    /** Records that a commit has changed a deal in a way that its service or others must follow. */
    public void onChanged(String service, DealId deal) {
        lastChange = world.now();
        changes.put(new Deal(service, deal), lastChange);
    }

    /** Lets the venue recover, and then runs it for three rounds at most, until all changes are a round old and all payments answered. */
    public void await() {
        if (isRecovering()) {
            world.venue().advanceTo(world.now().plus(RECOVERY).plus(WAIT_STEP));
        }
        Instant limit = world.now().plus(MAX_WAIT);
        while (world.now().isBefore(limit)
                && (isRecent(lastChange)
                        || JournalFeed.SERVICES.stream().anyMatch(service -> exists(service, UNANSWERED)))) {
            world.venue().runFor(WAIT_STEP);
        }
    }

    /** Returns whether a check may judge a deal now, and counts the case as judged or postponed. */
    public boolean judges(String check, String service, DealId deal) {
        return count(new Case(check, deal.toString()), workOn(service, deal));
    }

    /** Returns whether a check may judge an account's cash at a service now, and counts the case as judged or postponed. */
    public boolean judges(String check, String service, int accountId) {
        return count(new Case(check, "account " + accountId), workOn(service, accountId));
    }

    private Optional<Work> workOn(String service, DealId deal) {
        if (isRecovering()) {
            return Optional.of(Work.RECOVERY);
        } else if (isRecent(changes.getOrDefault(new Deal(service, deal), Instant.MIN))) {
            return Optional.of(Work.CHANGE);
        } else if (exists(service, UNANSWERED + " AND document = ?", deal.number())) {
            return Optional.of(Work.PAYMENT);
        }
        return exists(service, FREEZES, deal.toString()) ? Optional.of(Work.OPEN_ITEM) : Optional.empty();
    }

    /** A booked item can stay open for days, and needs no more work until its payments fall due again. */
    private Optional<Work> workOn(String service, int accountId) {
        if (isRecovering()) {
            return Optional.of(Work.RECOVERY);
        } else if (payingIds(service).contains(accountId)) {
            return Optional.of(Work.PAYMENT);
        }
        boolean isUndecided = listedIds(service, item -> !isBooked(item)).contains(accountId);
        return isUndecided ? Optional.of(Work.OPEN_ITEM) : Optional.empty();
    }

    private boolean count(Case next, Optional<Work> work) {
        if (work.isPresent()) {
            postponed.put(next, work.get());
            world.tally().postponed(next.check);
        } else {
            postponed.remove(next);
            world.tally().judged(next.check);
        }
        return work.isEmpty();
    }

    /** Counts each case that was postponed and never judged afterwards as skipped, and names it in the report. */
    public void finish() {
        postponed.forEach((left, work) -> world.tally().neverJudged(left.check, left.subject + ", as " + work.text));
        postponed.clear();
    }

    /** Returns the accounts in which the log and a service's journals may differ, by an unfinished or a lost payment. */
    public Set<Integer> unalignedIds(String service) {
        Set<Integer> accountIds = payingIds(service);
        accountIds.addAll(listedIds(service, _ -> true));
        return accountIds;
    }

    /** Returns whether the operator has booked an item's lost payments, and no correction is left to make. */
    public static boolean isBooked(OpenItem item) {
        return item.state == ItemState.BOOKING && item.moves.isEmpty();
    }

    private boolean isRecovering() {
        return world.incidents().since(world.now().minus(RECOVERY)).stream()
                .anyMatch(fault -> fault.kind() != Incident.Kind.PROVIDER);
    }

    private boolean isRecent(Instant change) {
        return change.plus(ROUND).isAfter(world.now());
    }

    private boolean exists(String service, String countQuery, Object... arguments) {
        return world.venue().readStore(service, sql -> sql.number(countQuery, arguments)) > 0;
    }

    private Set<Integer> payingIds(String service) {
        Set<Integer> accountIds = new HashSet<>();
        world.venue()
                .readStore(service, sql -> sql.query(UNFINISHED_PAYMENTS, row -> List.of(row.getInt(1), row.getInt(2))))
                .forEach(accountIds::addAll);
        return accountIds;
    }

    private Set<Integer> listedIds(String service, Predicate<OpenItem> isCounted) {
        Set<Integer> accountIds = new HashSet<>();
        world.venue().readStore(service, sql -> new OpenItems(sql).open(Recovery.PAYMENTS)).stream()
                .filter(isCounted)
                .forEach(item -> accountIds.addAll(item.difference.accounts()));
        return accountIds;
    }
}
