package org.calx.service.recovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.service.method.ApiException;
import org.calx.service.recovery.LostMove.Witness;
import org.calx.service.recovery.RecoveryApi.DecideItem;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.recovery.RecoveryApi.ItemState;
import org.calx.service.store.Transaction;

/** Makes one open item of each deal's {@link LostMove}s, and takes the decisions on it. {@link Corrections} carries them out. */
record PaymentItems(RecoveryHost host, DealHooks hooks) implements Remedy {
    /** The kind of note that the exchange has rejected a payment for want of held cash. */
    static final String SHORT_HOLD = "short_hold";

    static final String UNKNOWN_PURPOSE = "recovered";

    /** Takes all lost notes, oldest first. */
    void report(Transaction sql, List<LostNote> notes) {
        Map<String, List<LostMove>> deals = new LinkedHashMap<>();
        new DealKeys(host, hooks, sql).group(notes).forEach((key, moves) -> {
            moves.forEach(named -> count(sql, key, named.move(), named.events()));
            deals.put(key, moves.stream().map(DealKeys.NamedMove::move).toList());
        });
        for (LostNote note : notes) {
            switch (note.word(0)) {
                case "earlier_sums" -> deals.putIfAbsent(DealBalances.ofAccount(note.id(1)), new ArrayList<>());
                case SHORT_HOLD -> dismissedShortDeals(sql).forEach(key -> deals.putIfAbsent(key, new ArrayList<>()));
                default -> {}
            }
        }
        deals.forEach((key, moves) -> open(sql, key, moves));
    }

    /** Such a deal may have spent the cash of its payer's other deals, and only its item can hold that again. */
    private static Stream<String> dismissedShortDeals(Transaction sql) {
        return DealBalances.shortDeals(sql).stream()
                .filter(key -> new OpenItems(sql).find(Recovery.PAYMENTS, key).isEmpty());
    }

    /** Counts a lost movement in its deal's balances. */
    private void count(Transaction sql, String key, LostMove move, CashEvents.Place events) {
        CashCommand cash = move.cash();
        if (move.witness() == Witness.LOG) {
            new DealBalances(sql, key).add(cash);
            host.link(sql, events, purposeOf(move), hooks.name(sql, key, accounts(List.of(cash))));
        } else if (move.witness() == Witness.STORE) {
            new DealBalances(sql, key).add(cash.withMicros(-cash.micros()));
        }
    }

    static String purposeOf(LostMove move) {
        return move.purpose().isEmpty() ? UNKNOWN_PURPOSE : move.purpose().toLowerCase(Locale.ROOT);
    }

    /** A second loss opens a decided item again. */
    void open(Transaction sql, String key, List<LostMove> added) {
        OpenItems items = new OpenItems(sql);
        List<LostMove> moves = new ArrayList<>();
        items.find(Recovery.PAYMENTS, key).ifPresent(known -> moves.addAll(known.moves));
        // A correcting transfer that the store has yet to send may have been made in the lost time.
        moves.removeIf(due -> due.witness() == Witness.STORE
                && EntryNote.CORRECTION.equals(due.type())
                && added.stream().map(LostMove::cash).anyMatch(due.cash()::equals));
        moves.addAll(added);
        List<CashCommand> cash = moves.isEmpty()
                ? new DealBalances(sql, key).all()
                : moves.stream().map(LostMove::cash).toList();
        boolean isStored = moves.stream().anyMatch(move -> move.witness() == Witness.STORE);
        boolean isArchived = moves.stream().anyMatch(move -> move.witness() == Witness.ARCHIVE);
        Optional<String> obstacle = isStored ? Optional.empty() : hooks.obstacle(sql, key, moves);
        String text = moves.isEmpty()
                ? Witness.LOG.text + ": "
                        + cash.stream().map(CashCommand::describe).toList()
                : describe(moves);
        String book = (isStored || isArchived ? "the cash moves again" : "the payments stand")
                + (isStored || hooks.isOpen(sql, key)
                        ? ", as part of the deal"
                        : ", and held cash that is not owed goes back");
        String reverse =
                isArchived ? "the deal stays as it was restored" : "the cash goes back to where the store has it";
        Optional<Integer> lostId =
                new Successors(host, hooks, sql).lostAccount(key, moves).filter(_ -> obstacle.isEmpty());
        Optional<String> remark =
                obstacle.or(() -> lostId.map(id -> "account " + id + " is lost, so name its customer's new account"));
        List<String> entryDeals =
                moves.stream().map(LostMove::entryDeal).distinct().toList();
        Difference difference = Difference.of(
                        Recovery.PAYMENTS,
                        DealHooks.UNNUMBERED.equals(key) && entryDeals.size() == 1
                                ? entryDeals.getFirst()
                                : hooks.name(sql, key, accounts(cash)),
                        text + remark.map(reason -> "; " + reason).orElse(""),
                        accounts(cash).toArray(Integer[]::new))
                .withKey(key)
                .withRemedies(obstacle.isPresent() ? null : book, isStored ? null : reverse);
        OpenItem item =
                items.report(lostId.isPresent() ? difference.withUnknownOwner().withData(lostId.get()) : difference);
        item.moves = moves;
        item.keepsRunning = moves.isEmpty() && hooks.isShared(key);
        item.decision = null;
        item.step = null;
        items.move(item, ItemState.OPEN);
    }

    private static List<Integer> accounts(List<CashCommand> cash) {
        return cash.stream()
                .flatMap(each -> Stream.of(each.accountId(), each.toAccountId()))
                .filter(id -> id > 0)
                .distinct()
                .sorted()
                .toList();
    }

    /** Adds up equal kinds of movement, of which a lease has some for every hour. */
    private static String describe(List<LostMove> moves) {
        Map<LostMove, Long> sums = new LinkedHashMap<>();
        for (LostMove move : moves) {
            CashCommand cash = move.cash();
            CashCommand route = new CashCommand(cash.accountId(), cash.toAccountId(), cash.currency(), 0, 0);
            sums.merge(new LostMove(route, move.witness(), 0, move.purpose(), 0), cash.micros(), Long::sum);
        }
        Map<Witness, String> texts = new TreeMap<>();
        sums.forEach((kind, micros) -> texts.merge(
                kind.witness(),
                kind.cash().withMicros(micros).describe()
                        + (kind.purpose().isEmpty() ? "" : " (" + purposeOf(kind) + ")"),
                (first, next) -> first + ", " + next));
        return texts.entrySet().stream()
                .map(each -> each.getKey().text + ": " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    @Override
    public Optional<String> decide(Transaction sql, OpenItem item, DecideItem decision) {
        if (Corrections.isUnderWay(sql, item)) {
            throw ApiException.invalid("decision", "cannot change while a correction is under way; try again");
        }
        item.retryNs = 0;
        if (decision.decision() != ItemDecision.DISMISS) {
            return Optional.empty();
        }
        hooks.checkDismissal(sql, item);
        item.takeMoves();
        new DealBalances(sql, item.key()).letPaymentsStand();
        host.releaseWaiting(sql);
        // Held cash that no deal needs must still go back.
        return Optional.empty();
    }
}
