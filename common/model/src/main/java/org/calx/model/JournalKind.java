package org.calx.model;

/** Why money moved. */
public enum JournalKind {
    /** Cash received from outside. */
    DEPOSIT,

    /** Cash paid to outside. */
    WITHDRAWAL,

    /** Fee (or, when negative, rebate) of a fill. */
    TRADING_FEE,

    /** Daily variation margin at the settlement price. */
    VARIATION,

    /** Variation to the final settlement price at expiry. */
    FINAL_SETTLEMENT,

    /** Fee per lot held at final settlement. */
    SETTLEMENT_FEE,

    /** Premium of an option, from its buyer through the clearing account to its seller at the fill. */
    PREMIUM,

    /** Funding of a perpetual, between its holders through the clearing account. */
    FUNDING,

    /** An account's cash paid into its part of the default fund, or back. */
    FUND_CONTRIBUTION,

    /** The house's own capital against defaults, paid in or out. */
    HOUSE_CAPITAL,

    /** What a defaulter owes, borne by a part of the default fund or by the house's capital. */
    DEFAULT_LOSS,

    /** What a defaulter owes, borne by a member beyond its part of the default fund. */
    ASSESSMENT,

    /** What a defaulter owes, taken off what another account has gained. */
    GAINS_HAIRCUT,

    /** Interest on an account's cash. */
    INTEREST,

    /** What a defaulter's portfolio was taken over for in an auction, from the bidder or to him. */
    AUCTION_PAYMENT,

    /** Cash that an account has set aside to cover margin in another currency, or got back. */
    COLLATERAL,

    /** Collateral of an account that owes, taken by the house at its value after the haircut. */
    COLLATERAL_TAKEN,
    /** Cash moved between accounts of one clearing member. */
    TRANSFER,
    /** A clearing member's fees from a client. */
    COMMISSION,
    /** What an account owes, paid by its clearing member; or what a member owes, by its own subaccounts. */
    MEMBER_GUARANTEE,
    /** A bond or a prepayment for a delivery, or what comes back of it. */
    ESCROW,
    /** The price of delivered hours. */
    DELIVERY_PAYMENT,
    /** Difference to the index and penalty for hours that were not delivered or not taken. */
    DELIVERY_DAMAGES,
    /** Cash that a service holds for an account, or releases. */
    HOLD,
    /** Held cash that a service pays to another account. */
    HOLD_PAYMENT,
    /** The fraction of a minor unit that an account has or owes when it closes. */
    ROUNDING;

    private static final JournalKind[] VALUES = values();

    /** The constant with this {@link #ordinal()}, as carried on the wire and in snapshots; new constants are appended. */
    public static JournalKind of(int code) {
        return VALUES[code];
    }
}
