package org.calx.model;

import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * What is written on a bank transfer so that the venue knows whose it is: creditor references by ISO 11649, whose two check digits find
 * every single mistyped character. {@code RF46CALX00001} is for deposits of account 1, {@code RF65CALXW000000017} for withdrawal 17.
 */
public final class PaymentReference {
    private static final int MODULUS = 97;

    /** Accounts from 100,000 on have more than five digits. */
    private static final List<Pattern> DEPOSITS = List.of(pattern("CALX", 5), pattern("CALX", 6), pattern("CALX", 7));

    private static final Pattern WITHDRAWAL = pattern("CALXW", 9);

    /** Nine digits of a loss, and seven of an account. */
    private static final Pattern AFTER_LOSS = pattern("CALXG", 16);

    private static final long ACCOUNT_NUMBERS = 10_000_000;

    private PaymentReference() {}

    /** The reference by which an account pays in. */
    public static String ofDeposit(int accountId) {
        return withCheckDigits(String.format(Locale.ROOT, "CALX%05d", accountId));
    }

    /**
     * The same for an account that was opened after a loss of history, since another restore may give its number to someone else.
     *
     * @param lossNumber identifies that loss, in at most nine digits; 0 for none
     */
    public static String ofDeposit(int accountId, long lossNumber) {
        return lossNumber == 0 ? ofDeposit(accountId) : afterLoss(lossNumber * ACCOUNT_NUMBERS + accountId);
    }

    private static String afterLoss(long number) {
        return withCheckDigits(String.format(Locale.ROOT, "CALXG%016d", number));
    }

    /** The loss that a text's first such reference names; empty if it has none. */
    public static OptionalLong lossIn(String text) {
        return find(AFTER_LOSS, text, PaymentReference::afterLoss)
                .map(number -> number / ACCOUNT_NUMBERS)
                .findFirst();
    }

    /** The reference by which a withdrawal is paid. */
    public static String ofWithdrawal(long withdrawalId) {
        return withCheckDigits(String.format(Locale.ROOT, "CALXW%09d", withdrawalId));
    }

    /** The whole reference around a text of letters and digits. */
    static String withCheckDigits(String text) {
        return String.format(Locale.ROOT, "RF%02d%s", MODULUS + 1 - remainder(text + "RF00"), text);
    }

    /** Of the number that the text is when letters count from 10. */
    private static int remainder(String text) {
        int remainder = 0;
        for (int i = 0; i < text.length(); i++) {
            int value = Character.digit(text.charAt(i), 36);
            remainder = (remainder * (value < 10 ? 10 : 100) + value) % MODULUS;
        }
        return remainder;
    }

    /** The account that a text names by its reference, in any case of letters and with blanks anywhere; empty if none or several. */
    public static OptionalInt accountIn(String text) {
        long[] found = LongStream.concat(
                        DEPOSITS.stream()
                                .flatMapToLong(pattern -> find(pattern, text, number -> ofDeposit((int) number))),
                        find(AFTER_LOSS, text, PaymentReference::afterLoss).map(number -> number % ACCOUNT_NUMBERS))
                .distinct()
                .toArray();
        return found.length == 1 ? OptionalInt.of((int) found[0]) : OptionalInt.empty();
    }

    /** The withdrawal that a text names in the same way. */
    public static OptionalLong withdrawalIn(String text) {
        long[] found = find(WITHDRAWAL, text, PaymentReference::ofWithdrawal)
                .distinct()
                .toArray();
        return found.length == 1 ? OptionalLong.of(found[0]) : OptionalLong.empty();
    }

    /** A blank may stand between any two characters. A digit directly after the last one makes it another number; one after a blank does not. */
    private static Pattern pattern(String name, int digits) {
        return Pattern.compile(
                "R ?F(?: ?\\d){2} ?" + String.join(" ?", name.split("")) + "((?: ?\\d){" + digits + "})(?!\\d)");
    }

    private static LongStream find(Pattern pattern, String text, LongFunction<String> referenceOf) {
        return pattern.matcher(text.replaceAll("[^\\p{Alnum}]+", " ").toUpperCase(Locale.ROOT))
                .results()
                .flatMapToLong(match -> LongStream.of(
                                Long.parseLong(match.group(1).replace(" ", "")))
                        .filter(number ->
                                referenceOf.apply(number).equals(match.group().replace(" ", ""))));
    }
}
