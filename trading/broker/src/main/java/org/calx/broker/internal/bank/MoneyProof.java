package org.calx.broker.internal.bank;

import java.util.List;

/**
 * Clients' money in one currency, as far as the bank confirms it.
 *
 * @param statementDate of the bank's last statement; empty if there is none
 * @param bankMicros that statement's closing balance
 * @param booksMicros the balance at the bank by the broker's books
 * @param differenceMicros what the bank has beyond the books, apart from payments in transit
 * @param owedMicros the clients' positive equities
 * @param excessMicros the confirmed money beyond what clients need; negative if it is short
 * @param openItems the entries that only the bank or only the books have, in words
 */
public record MoneyProof(
        String currency,
        Status status,
        String statementDate,
        long bankMicros,
        long booksMicros,
        long differenceMicros,
        long owedMicros,
        long excessMicros,
        List<String> openItems) {

    /** Whether the proof holds, or the first reason why it does not. */
    public enum Status {
        PROVED,
        /** The statement of the last weekday is missing. */
        STATEMENT_DUE,
        /** The bank and the books disagree. */
        DIFFERS,
        /** The confirmed money is less than clients need. */
        SHORT
    }
}
