package org.calx.broker.client;

import org.calx.model.Side;

/**
 * What one account bought or sold through an order, issued when the order ends. A later correction is confirmed as
 * the opposite trade, and then the trade that takes its place, if any.
 *
 * @param account the client, or the account that it allocated this part to
 * @param amountMicros the exact value of the lots, without commission
 * @param commissionMicros negative for a refund
 */
public record Confirmation(
        long sequence,
        long timestampNs,
        String account,
        long orderId,
        String clientOrderId,
        String instrument,
        String currency,
        Side side,
        long lots,
        long averagePriceMicros,
        long amountMicros,
        long commissionMicros) {}
