package org.calx.lab.chaos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.JournalKind;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/** All cash that services have held, paid and released, as the ledger has it. */
final class HeldCash implements EventReader {
    /**
     * One movement.
     *
     * @param payeeId 0 for a hold, the payer for a release, and below 0 for an account of the house
     */
    record Move(int payerId, int payeeId, long micros) {
        @Override
        public String toString() {
            return payeeId == 0
                    ? "a hold of %s from account %d".formatted(new Money(micros), payerId)
                    : "a payment of %s from account %d to %d".formatted(new Money(micros), payerId, payeeId);
        }
    }

    /**
     * What a service's store says that it has moved.
     *
     * @param lastEvent up to which the store has the exchange's answers
     */
    record Stored(long lastEvent, List<Move> moves) {
        static Stored read(Transaction sql) {
            return new Stored(
                    sql.number("SELECT last_event FROM calx_cursor"),
                    sql.query(
                            "SELECT account, CASE step WHEN 'PAY' THEN to_account ELSE 0 END, micros FROM calx_payment"
                                    + " WHERE state = 'DONE' AND micros > 0",
                            row -> new Move(row.getInt(1), row.getInt(2), row.getLong(3))));
        }
    }

    private record Entry(long sequence, int senderId, Move move) {}

    private final List<Entry> entries = new ArrayList<>();
    private ExchangeEvent.HoldChanged hold;

    /** A changed hold precedes its journal entry. */
    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.HoldChanged changed) {
            hold = changed;
        } else if (event instanceof ExchangeEvent.Posted posted
                && (posted.kind() == JournalKind.HOLD || posted.kind() == JournalKind.HOLD_PAYMENT)) {
            int payeeId = posted.debitAccountId() == hold.accountId() ? 0 : posted.creditAccountId();
            Move move = new Move(hold.accountId(), payeeId, posted.amountMicros());
            entries.add(new Entry(sequence, hold.agentSenderId(), move));
        }
    }

    /** A sentence for each movement that the ledger has more or less often than the store. */
    List<String> differences(int senderId, Stored stored) {
        Map<Move, Integer> surplus = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> entry.senderId() == senderId && entry.sequence() <= stored.lastEvent())
                .forEach(entry -> surplus.merge(entry.move(), 1, Integer::sum));
        stored.moves().forEach(move -> surplus.merge(move, -1, Integer::sum));
        return surplus.entrySet().stream()
                .filter(entry -> entry.getValue() != 0)
                .map(entry -> "%s is in the ledger %d time(s) %s than in the store"
                        .formatted(entry.getKey(), Math.abs(entry.getValue()), entry.getValue() > 0 ? "more" : "less"))
                .toList();
    }

    /** What a service has paid to others from an account's cash. */
    long paidMicros(int senderId, int payerId) {
        return sumMicros(senderId, payerId, move -> move.payeeId() != 0 && move.payeeId() != payerId);
    }

    /** What it still holds of that account. */
    long heldMicros(int senderId, int payerId) {
        return sumMicros(senderId, payerId, move -> move.payeeId() == 0)
                - sumMicros(senderId, payerId, move -> move.payeeId() != 0);
    }

    private long sumMicros(int senderId, int payerId, Predicate<Move> which) {
        return entries.stream()
                .filter(entry -> entry.senderId() == senderId && entry.move().payerId() == payerId)
                .map(Entry::move)
                .filter(which)
                .mapToLong(Move::micros)
                .sum();
    }
}
