package org.calx.records;

import java.util.Arrays;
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
            long id = each.eventSequence;
            Object[] cells = Arrays.copyOf(cells(each), PackedTable.VENUE_MS + 1);
            long venueNs = venue.venueTimeNs(each.timestampNs);
            // A fee belongs to the invoice of the venue's month, which in a rehearsal is not the log's.
            if (each.feeMicros() != 0 && venueNs != each.timestampNs) {
                cells[PackedTable.VENUE_MS] = Prices.ms(venueNs);
            }
            batch.add(PackedTable.TRANSACTIONS, cells);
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

    /** A transaction's row. A trade's is written out, since its tree would cost a fifth of all that an order does. */
    static Object[] cells(Transaction each) {
        if (each.kind != Transaction.Kind.TRADE || each.trade() == null || each.tradeId() == 0) {
            // The name may be personal data, which history must not keep for good.
            return Tables.TRANSACTIONS.split(TransactionShape.transaction(each).without("username"));
        }
        String cash = each.cashJournalId() == 0 ? "" : each.cashJournalId() + (each.feeJournalId() == 0 ? "" : ",");
        String fee = each.feeJournalId() == 0 ? "" : Long.toString(each.feeJournalId());
        return new Object[] {
            each.eventSequence,
            (long) each.account.accountId,
            Prices.ms(each.timestampNs),
            TransactionShape.type(each),
            each.currency.name(),
            each.cashMicros(),
            each.feeMicros(),
            each.changeMicros(),
            each.balanceMicros(),
            TransactionShape.side(each),
            each.instrument.spec.symbol(),
            each.positionLots(),
            each.priceMicros(),
            each.currency.name(),
            Math.abs(each.lots()),
            each.tradeId(),
            each.orderId(),
            TransactionShape.role(each),
            "{\"info\":{\"business_date\":\"" + Prices.date(each.businessDay) + "\",\"journal_ids\":[" + cash + fee
                    + "]}}"
        };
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
                PackedTable.JOURNAL,
                sequence,
                Prices.ms(timestampNs),
                entry.journalId(),
                entry.kind() == null ? "unknown" : entry.kind().name().toLowerCase(Locale.ROOT),
                (long) entry.debitAccountId(),
                (long) entry.creditAccountId(),
                entry.currency().name(),
                entry.amountMicros(),
                null);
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
