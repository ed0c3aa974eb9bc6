package org.calx.view.records;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.view.VenueMirror;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldMoney.ServiceMove;

/** Collects what moves in held cash from a date on. The exchange emits whose hold has changed, and then the journal entry. */
final class HeldMoves {
    private record Holder(int accountId, Currency currency) {}

    private final VenueMirror venue;
    private final int day;
    private final IntPredicate isWanted;
    private final Map<Holder, List<HeldCash.Line>> ofDay = new HashMap<>();
    private final Map<Holder, Long> laterMicros = new HashMap<>();
    private final Map<Integer, List<ServiceMove>> moves = new HashMap<>();
    private ExchangeEvent.HoldChanged hold;

    HeldMoves(VenueMirror venue, int day, IntPredicate isWanted) {
        this.venue = venue;
        this.day = day;
        this.isWanted = isWanted;
    }

    void onEvent(long sequence, long timestampNs, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.HoldChanged changed) {
            hold = changed;
        } else if (event instanceof ExchangeEvent.Posted entry
                && (entry.kind() == JournalKind.HOLD || entry.kind() == JournalKind.HOLD_PAYMENT)
                && hold != null
                && venue.isReady()) {
            add(sequence, timestampNs, entry);
        }
    }

    private void add(long sequence, long timestampNs, ExchangeEvent.Posted entry) {
        int payerId = hold.accountId();
        boolean isHeld = entry.debitAccountId() == payerId;
        long micros = isHeld ? entry.amountMicros() : -entry.amountMicros();
        Holder holder = new Holder(payerId, entry.currency());
        int latestDay = venue.listings().latestBusinessDay();
        if (latestDay > day) {
            laterMicros.merge(holder, micros, Math::addExact);
        } else if (latestDay == day) {
            HeldCash.Kind leaving = entry.kind() == JournalKind.HOLD ? HeldCash.Kind.RELEASE : HeldCash.Kind.PAYMENT;
            HeldCash.Line line = new HeldCash.Line(
                    isHeld ? HeldCash.Kind.HOLD : leaving, timestampNs, entry.journalId(), hold.reference(), micros);
            if (isWanted.test(payerId)) {
                ofDay.computeIfAbsent(holder, _ -> new ArrayList<>()).add(line);
            }
            ServiceMove move = new ServiceMove(sequence, hold.agentSenderId(), payerId, line);
            IntStream.of(payerId, entry.creditAccountId())
                    .distinct()
                    .filter(isWanted)
                    .forEach(id ->
                            moves.computeIfAbsent(id, _ -> new ArrayList<>()).add(move));
        }
    }

    /** The date's entries that an account has paid or received. */
    List<ServiceMove> moves(int accountId) {
        return List.copyOf(moves.getOrDefault(accountId, List.of()));
    }

    /** After the last event. */
    List<HeldCash> of(int accountId) {
        List<HeldCash> held = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            Holder holder = new Holder(accountId, currency);
            List<HeldCash.Line> lines = ofDay.getOrDefault(holder, List.of());
            long closingMicros = venue.obligations().holds(accountId).stream()
                            .filter(each -> each.currency() == currency)
                            .mapToLong(ExchangeEvent.HoldChanged::heldMicros)
                            .sum()
                    - laterMicros.getOrDefault(holder, 0L);
            long movedMicros =
                    lines.stream().mapToLong(HeldCash.Line::amountMicros).sum();
            if (closingMicros != 0 || !lines.isEmpty()) {
                held.add(new HeldCash(
                        HeldCash.Place.HELD,
                        "",
                        currency,
                        closingMicros - movedMicros,
                        List.copyOf(lines),
                        closingMicros));
            }
        }
        return held;
    }
}
