package org.calx.service.money.journal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.model.Currency;
import org.calx.service.recovery.CashCommand;
import org.calx.service.recovery.EntryNote;
import org.calx.service.recovery.LostMove;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.store.Transaction;

/** Reads a deal's lost entries, and the corrections for them, from its open and closed items. They count in no balance. */
record LostEntries(Transaction sql, DealId deal) {
    /** The log does not say for what cash was held. */
    private static final String POCKET = "deal";

    /**
     * An entry without a number.
     *
     * @param outcome what has become of it; empty for a correction
     */
    record Lost(PostedEntry posted, Optional<String> outcome) {}

    private record Head(long timeS, String type, Period period, Currency currency) {}

    /** Returns them, newest first. */
    List<Lost> all() {
        List<Lost> all = new ArrayList<>();
        for (OpenItem item : new OpenItems(sql).paymentsOf(deal.toString(), deal.number())) {
            Map<Head, List<Leg>> entries = new LinkedHashMap<>();
            Stream.concat(item.pastMoves.stream(), item.moves.stream())
                    .filter(move -> move.witness() != LostMove.Witness.STORE)
                    .filter(move ->
                            List.of(item.difference.deal(), move.entryDeal()).contains(deal.toString()))
                    .forEach(move -> entries.computeIfAbsent(head(move), _ -> new ArrayList<>())
                            .add(leg(move)));
            String outcome = item.decision == null ? "open" : Recovery.outcomeOf(item.decision);
            entries.forEach((head, legs) -> all.add(new Lost(
                    new PostedEntry(0, head.timeS, new Entry(deal, head.type, head.period, head.currency, legs)),
                    Optional.of(outcome).filter(_ -> !EntryNote.CORRECTION.equals(head.type)))));
        }
        all.sort(Comparator.comparingLong(lost -> lost.posted.timeS()));
        return all.reversed();
    }

    private static Head head(LostMove move) {
        Period period = move.entry()
                .map(note -> new Period(note.fromS(), note.toS(), 0))
                .orElse(Period.NONE);
        return new Head(
                TimeUnit.NANOSECONDS.toSeconds(move.timeNs()),
                move.type(),
                period,
                move.cash().currency());
    }

    private Leg leg(LostMove move) {
        CashCommand cash = move.cash();
        Pocket held = Pocket.held(deal, POCKET, cash.accountId());
        return cash.isHold()
                ? new Leg(move.type(), Pocket.cash(cash.accountId()), held, cash.micros())
                : new Leg(move.type(), held, Pocket.cash(cash.toAccountId()), cash.micros());
    }
}
