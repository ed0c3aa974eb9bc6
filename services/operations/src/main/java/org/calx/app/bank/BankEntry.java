package org.calx.app.bank;

import java.util.List;

/**
 * An entry of a bank statement.
 *
 * @param place where it stands in the file, such as {@code line 12}
 * @param bookingDay days since 1970-01-01
 * @param amountMicros above zero for money that came in
 * @param reference what the bank knows it by: no other entry of the account has the same
 * @param texts all that is said about it: whose it is stands in one of them
 */
public record BankEntry(String place, int bookingDay, long amountMicros, String reference, List<String> texts) {}
