package org.calx.core.ledger;

/** The house's ledger accounts. Their ids are below zero; ids above zero are the accounts' cash. */
public final class HouseAccount {
    /** Cash at the bank, as the counterpart of all deposits: minus what the venue holds. */
    public static final int BANK = -1;

    /** The central counterparty: variation passes through it and leaves nothing behind. */
    public static final int CLEARING = -2;

    /** Fees earned. */
    public static final int FEES = -3;

    /** The fractions of a minor unit that accounts had when they closed. */
    public static final int ROUNDING = -4;

    /** The house's own money against defaults. */
    public static final int CAPITAL = -5;

    /** What accounts want to have paid out, held back until the bank has paid it. */
    public static final int WITHDRAWALS = -6;

    /** Interest paid to accounts, less what they have paid: minus what it has cost the house. */
    public static final int INTEREST = -7;

    /** Cash that accounts have set aside as collateral for margin in another currency. */
    public static final int COLLATERAL = -8;

    /** Cash that the house has taken as collateral from accounts that owe, less what it has paid for all that it has taken. */
    public static final int TAKEN_COLLATERAL = -9;

    /** Bonds and prepayments of deliveries, and what their sellers are still to be paid. */
    public static final int ESCROW = -10;

    /** Cash that services hold for accounts. */
    public static final int HELD = -11;

    /** How many house accounts there are: ids -1 to minus this. */
    public static final int COUNT = 11;

    private HouseAccount() {}

    /** The account's name in text, such as {@code BANK}. @throws IllegalArgumentException if it is not the house's */
    public static String name(int ledgerAccountId) {
        return switch (ledgerAccountId) {
            case BANK -> "BANK";
            case CLEARING -> "CLEARING";
            case FEES -> "FEES";
            case ROUNDING -> "ROUNDING";
            case CAPITAL -> "CAPITAL";
            case WITHDRAWALS -> "WITHDRAWALS";
            case INTEREST -> "INTEREST";
            case COLLATERAL -> "COLLATERAL";
            case TAKEN_COLLATERAL -> "TAKEN_COLLATERAL";
            case ESCROW -> "ESCROW";
            case HELD -> "HELD";
            default -> throw new IllegalArgumentException("not a house account: " + ledgerAccountId);
        };
    }
}
