package org.calx.app.bank;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An account at a bank, written as {@code IBAN}, {@code BIC/IBAN} or {@code BIC/NUMBER}.
 *
 * @param bic empty if the IBAN alone identifies the bank
 */
public record BankAccount(String bic, String number) {
    private static final Pattern FORM =
            Pattern.compile("(?:([A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}(?:[A-Z0-9]{3})?)/)?([A-Z0-9]{1,34})");
    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}\\d{2}[A-Z0-9]{11,30}");

    /** Ignores case, spaces and hyphens. @throws IllegalArgumentException with the reason, if it has none of the forms */
    public static BankAccount parse(String text) {
        Matcher form = FORM.matcher(text.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT));
        if (!form.matches()
                || form.group(1) == null && !IBAN.matcher(form.group(2)).matches()) {
            throw new IllegalArgumentException("is not of the form IBAN, BIC/IBAN or BIC/NUMBER");
        }
        BankAccount account = new BankAccount(form.group(1) == null ? "" : form.group(1), form.group(2));
        if (account.isIban() && remainder(account.number) != 1) {
            throw new IllegalArgumentException("is an IBAN with wrong check digits");
        }
        return account;
    }

    /** By ISO 13616. */
    private static int remainder(String iban) {
        StringBuilder digits = new StringBuilder();
        (iban.substring(4) + iban.substring(0, 4)).chars().forEach(each -> digits.append(Character.digit(each, 36)));
        return new BigInteger(digits.toString()).mod(BigInteger.valueOf(97)).intValue();
    }

    boolean isIban() {
        return IBAN.matcher(number).matches();
    }

    /** Whether a statement is of this account. One that names no account is of any. */
    public boolean has(BankStatement statement) {
        return statement.account().isEmpty()
                || References.letters(statement.account()).equals(number);
    }

    @Override
    public String toString() {
        return bic.isEmpty() ? number : bic + "/" + number;
    }
}
