package org.calx.records;

import java.util.Locale;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.shape.PaymentShape;
import org.calx.gateway.shape.Prices;
import org.calx.gateway.shape.TransactionShape;
import org.calx.view.Changes;
import org.calx.view.SettlementView;
import org.calx.view.Transaction;
import org.calx.view.VenueView;
import org.calx.view.WithdrawalView;
import tools.jackson.databind.node.ObjectNode;

/** Records journal entries, what they meant to each account, settlements and payments. */
final class MoneyRows {
    private static final String JOURNAL =
            "INSERT INTO journal (event_sequence, timestamp_ms, journal_id, kind, debit_account_id,"
                    + " credit_account_id, currency, amount_micros) VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String TRANSACTION = Tables.TRANSACTIONS.insert();
    private static final String VENUE_TIME =
            "UPDATE transactions SET venue_ms = ? WHERE event_sequence = ? AND account_id = ?";
    private static final String SETTLEMENT = Tables.SETTLEMENTS.insert();

    /** An image repeats withdrawals, which must not touch their rows. */
    private static final String PAYMENT =
            Tables.PAYMENTS.upsert("account_id, type, payment_id") + " WHERE payments.state <> excluded.state";

    private MoneyRows() {}

    static void add(Batch batch, Changes changes, VenueView venue) {
        for (SettlementView settlement : changes.settlements()) {
            addSettlement(batch, TransactionShape.settlement(settlement), 0, settlement.eventSequence());
        }
        for (Transaction each : changes.transactions()) {
            int account = each.account.accountId;
            // The name may be personal data, which history must not keep for good.
            batch.add(
                    TRANSACTION,
                    Tables.TRANSACTIONS.split(TransactionShape.transaction(each).without("username")));
            long id = each.eventSequence;
            long venueNs = venue.venueTimeNs(each.timestampNs);
            // A fee belongs to the invoice of the venue's month, which in a rehearsal is not the log's.
            if (each.feeMicros() != 0 && venueNs != each.timestampNs) {
                batch.add(VENUE_TIME, Prices.ms(venueNs), id, account);
            }
            switch (each.kind) {
                case DEPOSIT -> addPayment(batch, "deposit", PaymentShape.deposit(each), account, id, id);
                case TRANSFER -> addPayment(batch, "transfer", PaymentShape.transfer(each), account, id, id);
                case SETTLEMENT, EXPIRY -> {
                    if (each.settlement() != null) {
                        addSettlement(batch, TransactionShape.settlement(each), account, id);
                    }
                }
                default -> {}
            }
        }
    }

    static void add(Batch batch, WithdrawalView withdrawal, long sequence) {
        addPayment(
                batch,
                "withdrawal",
                PaymentShape.withdrawal(withdrawal),
                withdrawal.accountId(),
                withdrawal.withdrawalId(),
                sequence);
    }

    static void add(Batch batch, ExchangeEvent.Posted entry, long sequence, long timestampNs) {
        batch.add(
                JOURNAL,
                sequence,
                Prices.ms(timestampNs),
                entry.journalId(),
                entry.kind() == null ? "unknown" : entry.kind().name().toLowerCase(Locale.ROOT),
                entry.debitAccountId(),
                entry.creditAccountId(),
                entry.currency().name(),
                entry.amountMicros());
    }

    private static void addSettlement(Batch batch, ObjectNode json, int account, long sequence) {
        batch.add(
                SETTLEMENT,
                Tables.SETTLEMENTS.split(json.put("account_id", account).put("event_sequence", sequence)));
    }

    private static void addPayment(Batch batch, String type, ObjectNode json, int account, long id, long sequence) {
        json.put("payment_type", type)
                .put("account_id", account)
                .put("payment_id", id)
                .put("event_sequence", sequence);
        batch.add(PAYMENT, Tables.PAYMENTS.split(json));
    }
}
