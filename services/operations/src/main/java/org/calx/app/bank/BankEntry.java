package org.calx.app.bank;

import java.util.List;
import java.util.Set;

/**
 * An entry of a bank statement.
 *
 * @param place where it stands in the file, such as {@code line 12}
 * @param bookingDay days since 1970-01-01
 * @param amountMicros above zero for money that came in
 * @param wholeMicros the amount of the batch that it is a transaction of; its own amount if there is none
 * @param reference what the bank knows it by: no other entry of the account has the same
 * @param texts all that is said about it: whose it is stands in one of them
 * @param isReversal whether the bank marks it as a reversal or a returned payment
 * @param identifiers payment ids and counterparty accounts, which a reversal shares with its original
 * @param doubt why the amount cannot be attributed to one payment; empty if it can
 */
public record BankEntry(
        String place,
        int bookingDay,
        long amountMicros,
        long wholeMicros,
        String reference,
        List<String> texts,
        boolean isReversal,
        Set<String> identifiers,
        String doubt) {}
