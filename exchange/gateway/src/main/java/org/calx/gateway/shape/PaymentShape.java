package org.calx.gateway.shape;

import org.calx.gateway.json.Json;
import org.calx.model.PaymentReference;
import org.calx.model.WithdrawalStatus;
import org.calx.view.Transaction;
import org.calx.view.WithdrawalView;
import tools.jackson.databind.node.ObjectNode;

/** Money that comes in and goes out, in Deribit's shapes. */
public final class PaymentShape {
    private PaymentShape() {}

    /** A withdrawal; {@code transaction_id} is what its bank transfer says. */
    public static ObjectNode withdrawal(WithdrawalView withdrawal) {
        boolean isPaid = withdrawal.status() == WithdrawalStatus.PAID;
        ObjectNode json = Json.object()
                .put("id", withdrawal.withdrawalId())
                .put("currency", withdrawal.currency().name())
                .put("amount", Json.micros(withdrawal.amountMicros()))
                .put("fee", 0)
                .put("priority", 0)
                .put("address", withdrawal.address())
                .put("state", state(withdrawal.status()))
                .put("transaction_id", PaymentReference.ofWithdrawal(withdrawal.withdrawalId()))
                .put("created_timestamp", Prices.ms(withdrawal.requestedNs()))
                .put("updated_timestamp", Prices.ms(withdrawal.changedNs()));
        return isPaid
                ? json.put("confirmed_timestamp", Prices.ms(withdrawal.changedNs()))
                : json.putNull("confirmed_timestamp");
    }

    private static String state(WithdrawalStatus status) {
        return switch (status) {
            case REQUESTED -> "unconfirmed";
            case PAID -> "completed";
            case CANCELLED -> "cancelled";
            case RETURNED -> "rejected";
        };
    }

    /** A deposit that was booked; {@code transaction_id} is the bank's reference where it came by a statement. */
    public static ObjectNode deposit(Transaction deposit) {
        String reference = deposit.bankReference();
        return Json.object()
                .put("currency", deposit.currency.name())
                .put("amount", Json.micros(deposit.cashMicros()))
                .put("address", PaymentReference.ofDeposit(deposit.account.accountId))
                .put("state", "completed")
                .put("transaction_id", reference.isEmpty() ? null : reference)
                .put("received_timestamp", Prices.ms(deposit.timestampNs))
                .put("updated_timestamp", Prices.ms(deposit.timestampNs));
    }

    /** Cash that moved between two accounts of one clearing member. */
    public static ObjectNode transfer(Transaction transfer) {
        return Json.object()
                .put("id", transfer.eventSequence)
                .put("type", "subaccount")
                .put("state", "confirmed")
                .put("currency", transfer.currency.name())
                .put("amount", Json.micros(Math.abs(transfer.cashMicros())))
                .put("direction", transfer.cashMicros() < 0 ? "payment" : "income")
                .put("other_side", Integer.toString(transfer.otherAccountId()))
                .put("created_timestamp", Prices.ms(transfer.timestampNs))
                .put("updated_timestamp", Prices.ms(transfer.timestampNs));
    }
}
