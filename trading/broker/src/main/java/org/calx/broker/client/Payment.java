package org.calx.broker.client;

/**
 * Client money that came in or went out.
 *
 * @param amountMicros negative for a withdrawal
 * @param reference the operator's, unique for the client
 */
public record Payment(
        long sequence, long timestampNs, String client, String currency, long amountMicros, String reference) {}
