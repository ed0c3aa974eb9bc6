package org.calx.records;

import java.time.LocalDate;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.JournalKind;
import org.calx.service.account.HeldCashMove;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/** Records what services do with held cash. The exchange emits whose hold has changed, and then the journal entry. */
final class HoldRows {
    static final String MIGRATION = """
            CREATE TABLE hold_moves (
                account_id BIGINT NOT NULL, event_sequence BIGINT NOT NULL, timestamp_ms BIGINT NOT NULL, kind TEXT NOT NULL,
                agent_id BIGINT NOT NULL, reference BIGINT NOT NULL, currency TEXT NOT NULL, amount_micros BIGINT NOT NULL,
                PRIMARY KEY (account_id, event_sequence));
            """;

    private final VenueMirror venue;
    private ExchangeEvent.HoldChanged hold;
    private long holdSequence;

    /** @param venue the view at the events that {@link #add} takes */
    HoldRows(VenueMirror venue) {
        this.venue = venue;
    }

    /** Takes each event in order. */
    void add(Batch batch, long sequence, long timestampNs, ExchangeEvent event) {
        if (event instanceof ExchangeEvent.HoldChanged changed) {
            hold = changed;
            holdSequence = sequence;
        } else if (event instanceof ExchangeEvent.Posted entry && hold != null) {
            long timeMs = TimeUnit.NANOSECONDS.toMillis(timestampNs);
            if (entry.kind() == JournalKind.HOLD) {
                boolean isHeld = entry.debitAccountId() == hold.accountId();
                add(
                        batch,
                        hold.accountId(),
                        sequence,
                        timeMs,
                        isHeld ? HeldCashMove.Kind.HOLD : HeldCashMove.Kind.RELEASE,
                        entry);
                addPayment(batch, sequence, timeMs, isHeld ? "hold" : "release", entry);
            } else if (entry.kind() == JournalKind.HOLD_PAYMENT) {
                add(batch, hold.accountId(), holdSequence, timeMs, HeldCashMove.Kind.PAID, entry);
                if (entry.creditAccountId() > 0) {
                    add(batch, entry.creditAccountId(), sequence, timeMs, HeldCashMove.Kind.RECEIVED, entry);
                }
                addPayment(batch, sequence, timeMs, "payment", entry);
            }
            hold = null;
        }
    }

    private void addPayment(Batch batch, long sequence, long timeMs, String kind, ExchangeEvent.Posted entry) {
        batch.add(
                "INSERT INTO service_payments (event_sequence, timestamp_ms, business_date, kind, payer_account_id, payee_account_id,"
                        + " currency, amount_micros, sender_id, reference) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                sequence,
                timeMs,
                businessDate().orElse(null),
                kind,
                hold.accountId(),
                entry.creditAccountId() > 0 ? entry.creditAccountId() : null,
                entry.currency().name(),
                entry.amountMicros(),
                hold.agentSenderId(),
                hold.reference());
    }

    /** The latest of any market, as statements date cash. */
    private Optional<String> businessDate() {
        return venue.listings().markets().stream()
                .map(MarketView::businessDay)
                .max(Integer::compare)
                .map(day -> LocalDate.ofEpochDay(day).toString());
    }

    private void add(
            Batch batch,
            int accountId,
            long sequence,
            long timeMs,
            HeldCashMove.Kind kind,
            ExchangeEvent.Posted entry) {
        batch.add(
                "INSERT INTO hold_moves VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                accountId,
                sequence,
                timeMs,
                kind.name(),
                hold.agentSenderId(),
                hold.reference(),
                entry.currency().name(),
                entry.amountMicros());
    }
}
