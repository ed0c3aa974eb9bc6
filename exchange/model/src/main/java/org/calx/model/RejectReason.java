package org.calx.model;

/**
 * Why a command was refused: one constant per cause, never collapsed.
 *
 * <p>A command that fails several checks gets the first in the order of {@code docs/reference/rejects.md}; a test holds the two
 * together. Constants are declared in the order of their codes on the wire: new ones are appended.
 */
public enum RejectReason {
    /** Accepted. */
    NONE("Accepted."),
    /** The venue has not been opened: the first command of a log opens it. */
    VENUE_NOT_OPEN("The venue has not been opened: the first command of a log opens it."),
    /** The sender is not registered. */
    UNKNOWN_SENDER("The sender is not registered."),
    /** The sender has since begun a newer epoch. */
    STALE_EPOCH("The sender has since begun a newer epoch."),
    /** The command's sequence is older than the window of remembered commands: its outcome is no longer known. */
    COMMAND_TOO_OLD(
            "The command's sequence is older than the window of remembered commands: its outcome is no longer known."),
    /** No command with this epoch and sequence is remembered. */
    OUTCOME_UNKNOWN("No command with this epoch and sequence is remembered."),
    /** The sender's role does not permit this command or this account. */
    NOT_AUTHORISED("The sender's role does not permit this command or this account."),
    /** The venue can be opened once only. */
    VENUE_ALREADY_OPEN("The venue can be opened once only."),
    /** A field of the command is outside its range. */
    INVALID_PARAMETER("A field of the command is outside its range."),
    /** Something else is defined under this id or name. */
    ALREADY_DEFINED("Something else is defined under this id or name."),
    /** A table has reached the capacity that was set when the venue opened. */
    CAPACITY_REACHED("A table has reached the capacity that was set when the venue opened."),
    /** The market does not exist. */
    UNKNOWN_MARKET("The market does not exist."),
    /** The product does not exist. */
    UNKNOWN_PRODUCT("The product does not exist."),
    /** The instrument does not exist. */
    UNKNOWN_INSTRUMENT("The instrument does not exist."),
    /** The account does not exist. */
    UNKNOWN_ACCOUNT("The account does not exist."),
    /** No product settles on this index. */
    UNKNOWN_INDEX("No product settles on this index."),
    /** The date is not the one that the market or index expects next. */
    WRONG_BUSINESS_DATE("The date is not the one that the market or index expects next."),
    /** The market's phase does not allow this step. */
    WRONG_PHASE("The market's phase does not allow this step."),
    /** A step that must come first has not been done for this date. */
    NOT_SETTLED("A step that must come first has not been done for this date."),
    /** A fixing that is needed has not been published. */
    FIXING_MISSING("A fixing that is needed has not been published."),
    /** The fixing is final and cannot be changed. */
    FIXING_FINAL("The fixing is final and cannot be changed."),
    /** The instrument has expired. */
    INSTRUMENT_EXPIRED("The instrument has expired."),
    /** The instrument's last trading day is over, its trading has not begun, or its auction is still trading. */
    INSTRUMENT_NOT_TRADING(
            "The instrument's last trading day is over, its trading has not begun, or its auction is still trading."),
    /** The market is closed. */
    MARKET_CLOSED("The market is closed."),
    /** The market is halted. */
    MARKET_HALTED("The market is halted."),
    /** The account has no such working order. */
    UNKNOWN_ORDER("The account has no such working order."),
    /** The quantity must be at least one lot. */
    QUANTITY_NOT_POSITIVE("The quantity must be at least one lot."),
    /** The quantity is above the largest order allowed. */
    QUANTITY_TOO_LARGE("The quantity is above the largest order allowed."),
    /** The new quantity is not above what has been filled. */
    QUANTITY_ALREADY_FILLED("The new quantity is not above what has been filled."),
    /** A market order must be immediate-or-cancel or fill-or-kill; a post-only order, and any order in an auction, must be able to rest. */
    TIME_IN_FORCE_NOT_ALLOWED(
            "A market order must be immediate-or-cancel or fill-or-kill; a post-only order, and any order in an"
                    + " auction, must be able to rest."),
    /** The price is outside the band around the reference price. */
    PRICE_OUT_OF_BAND("The price is outside the band around the reference price."),
    /** There is no price to set the band or the margin against. */
    NO_REFERENCE_PRICE("There is no price to set the band or the margin against."),
    /** A market order needs resting orders on the opposite side. */
    NO_OPPOSITE_ORDERS("A market order needs resting orders on the opposite side."),
    /** A post-only order would have traded at once. */
    POST_ONLY_WOULD_TRADE("A post-only order would have traded at once."),
    /** The account has used this client order id for another order. */
    DUPLICATE_CLIENT_ORDER_ID("The account has used this client order id for another order."),
    /** The account has as many working orders as it is allowed. */
    TOO_MANY_ORDERS("The account has as many working orders as it is allowed."),
    /** The table of working orders is full. */
    BOOK_FULL("The table of working orders is full."),
    /** The position that the account's orders could reach is above its limit. */
    POSITION_LIMIT("The position that the account's orders could reach is above its limit."),
    /** The instrument has no risk array, so its margin cannot be computed. */
    NO_RISK_ARRAY("The instrument has no risk array, so its margin cannot be computed."),
    /** The account's equity does not cover its requirement with this order. */
    INSUFFICIENT_MARGIN("The account's equity does not cover its requirement with this order."),
    /** The account's free equity or cash does not cover the withdrawal. */
    INSUFFICIENT_CASH("The account's free equity or cash does not cover the withdrawal."),
    /** The sender must sign its commands, and this one is not signed. */
    SIGNATURE_MISSING("The sender must sign its commands, and this one is not signed."),
    /** The signature is not that of the sender's key for this command. */
    SIGNATURE_INVALID("The signature is not that of the sender's key for this command."),
    /** The same operator has proposed the same already: another operator must order it. */
    SECOND_OPERATOR_NEEDED("The same operator has proposed the same already: another operator must order it."),
    /** As many proposals as are allowed wait for a second operator. */
    TOO_MANY_PROPOSALS("As many proposals as are allowed wait for a second operator."),
    /** As many sessions as are allowed are open. */
    TOO_MANY_SESSIONS("As many sessions as are allowed are open."),
    /** The account has no such session, or it is over. */
    UNKNOWN_SESSION("The account has no such session, or it is over."),
    /** The order is above the account's own largest order. */
    ACCOUNT_ORDER_LIMIT("The order is above the account's own largest order."),
    /** The account's floating loss is too large a share of its equity to open anything. */
    FLOATING_LOSS("The account's floating loss is too large a share of its equity to open anything."),
    /** The account's equity has fallen too far from its highest to open anything. */
    DRAWDOWN("The account's equity has fallen too far from its highest to open anything."),
    /** What the account could hold would be worth more than its leverage allows. */
    LEVERAGE_LIMIT("What the account could hold would be worth more than its leverage allows."),
    /** The account has sent as many orders as it may in a second. */
    ORDER_RATE("The account has sent as many orders as it may in a second."),
    /** The venue's protocol version has no such command: it is of a later version, or of none. */
    LATER_PROTOCOL_VERSION("The venue's protocol version has no such command: it is of a later version, or of none."),
    /** A venue goes to the next protocol version, one at a time and never back. */
    NOT_NEXT_PROTOCOL_VERSION("A venue goes to the next protocol version, one at a time and never back."),
    /** No set of parameters of this version is staged. */
    UNKNOWN_PARAMETERS("No set of parameters of this version is staged."),
    /** What is staged under this version is not what was ordered: the digests differ. */
    PARAMETERS_DIFFER("What is staged under this version is not what was ordered: the digests differ."),
    /** A listed contract of a product in the set has no array in it, or its month is in a gap between tiers. */
    PARAMETERS_GAP(
            "A listed contract of a product in the set has no array in it, or its month is in a gap between tiers."),
    /** A set of this or a higher version is or was in force in the market. */
    STALE_PARAMETERS("A set of this or a higher version is or was in force in the market."),
    /** The two orders cannot be linked: limits that may rest, a buy below a sell, neither linked; a linked order cannot be moved. */
    NOT_LINKABLE(
            "The two orders cannot be linked: limits that may rest, a buy below a sell, neither linked; a linked order"
                    + " cannot be moved."),
    /** The order may only reduce a position, and the account has none on the other side. */
    NOTHING_TO_REDUCE("The order may only reduce a position, and the account has none on the other side."),
    /** The venue time until which the order is good is over already. */
    DATE_PASSED("The venue time until which the order is good is over already."),
    /** The account has no such quote group. */
    UNKNOWN_QUOTE_GROUP("The account has no such quote group."),
    /** The quote group has reached a limit and is frozen. */
    QUOTE_GROUP_FROZEN("The quote group has reached a limit and is frozen."),
    /** The quote's bid is not below its offer. */
    QUOTE_CROSSED("The quote's bid is not below its offer."),
    /** The quote group's orders on this side of the instrument would have more lots than they may. */
    QUOTE_TOO_LARGE("The quote group's orders on this side of the instrument would have more lots than they may."),
    /** The order is worth more than an order of the product may be. */
    ORDER_VALUE_LIMIT("The order is worth more than an order of the product may be."),
    /** The account's kill switch is pulled: it takes no orders until whoever pulled it lifts it. */
    KILL_SWITCH("The account's kill switch is pulled: it takes no orders until whoever pulled it lifts it."),
    /** The product has no rules for blocks: none are cleared in it. */
    BLOCKS_NOT_OFFERED("The product has no rules for blocks: none are cleared in it."),
    /** The block has fewer lots than blocks of the product must have. */
    BLOCK_TOO_SMALL("The block has fewer lots than blocks of the product must have."),
    /** No such block waits for the account: it was confirmed or withdrawn, its time is over, or it is the account's own. */
    UNKNOWN_BLOCK("No such block waits for the account: it was confirmed or withdrawn, its time is over, or it is the"
            + " account's own."),
    /** What was entered by the other side has other terms, or another nonce. */
    BLOCK_DIFFERS("What was entered by the other side has other terms, or another nonce."),
    /** The other side of the block may not clear it: its limits or its margin do not allow it. */
    BLOCK_COUNTERPARTY("The other side of the block may not clear it: its limits or its margin do not allow it."),
    /** As many requests for quotes as are allowed stand already. */
    TOO_MANY_REQUESTS("As many requests for quotes as are allowed stand already."),
    /** The venue has made no trade with this number. */
    UNKNOWN_TRADE("The venue has made no trade with this number."),
    /** The trade was taken back already, or has been given another price. */
    TRADE_CORRECTED("The trade was taken back already, or has been given another price."),
    /** The trade was made longer ago than trades can be corrected. */
    CORRECTION_TOO_LATE("The trade was made longer ago than trades can be corrected."),
    /** The instrument is halted, by an operator or because its price has reached a daily limit. */
    INSTRUMENT_HALTED("The instrument is halted, by an operator or because its price has reached a daily limit."),
    /** The account's equity covers what it must hold. */
    MARGIN_COVERED("The account's equity covers what it must hold."),
    /** The account still has positions or orders. */
    POSITIONS_LEFT("The account still has positions or orders."),
    /** The account owes nothing in the currency. */
    NOTHING_OWED("The account owes nothing in the currency."),
    /** The account has asked for no such withdrawal, or it is paid, cancelled or given back. */
    UNKNOWN_WITHDRAWAL("The account has asked for no such withdrawal, or it is paid, cancelled or given back."),
    /** As many withdrawals of the account as are allowed wait to be paid. */
    TOO_MANY_WITHDRAWALS("As many withdrawals of the account as are allowed wait to be paid."),
    /** This entry of the bank's is booked already. */
    ENTRY_BOOKED("This entry of the bank's is booked already."),
    /** The bank's entry is so old that it is no longer known whether it is booked. */
    ENTRY_TOO_OLD("The bank's entry is so old that it is no longer known whether it is booked."),
    /** The venue has set no time in which margin calls must be met. */
    NO_CALL_TIME("The venue has set no time in which margin calls must be met."),
    /** An account owes more than it has: until that is borne, nothing is paid back from the default fund. */
    DEFAULT_OPEN("An account owes more than it has: until that is borne, nothing is paid back from the default fund."),
    /** Nothing waits for a second operator under this number. */
    UNKNOWN_PROPOSAL("Nothing waits for a second operator under this number."),
    /** The account's portfolio is being auctioned. */
    AUCTION_RUNNING("The account's portfolio is being auctioned."),
    /** No such auction of a portfolio runs: it is over, or never began. */
    UNKNOWN_AUCTION("No such auction of a portfolio runs: it is over, or never began."),
    /** The auction is for members of the default fund, or the portfolio is the account's own. */
    NOT_INVITED("The auction is for members of the default fund, or the portfolio is the account's own."),
    /** The venue has declared no such kind of collateral. */
    UNKNOWN_COLLATERAL("The venue has declared no such kind of collateral."),
    /** The account has less of this collateral, or needs it to cover what it must hold. */
    INSUFFICIENT_COLLATERAL("The account has less of this collateral, or needs it to cover what it must hold."),
    /** The accounts are not of one clearing member, or this one may not move their money. */
    NOT_SAME_MEMBER("The accounts are not of one clearing member, or this one may not move their money."),
    /** What is a client's goes to its member only as agreed fees, or for margin and settlement that the member has advanced. */
    CLIENT_MONEY(
            "What is a client's goes to its member only as agreed fees, or for margin and settlement that the member has advanced."),
    /** The instrument is no option that can be exercised at this time. */
    NOT_EXERCISABLE("The instrument is no option that can be exercised at this time."),
    /** No such give-up waits for this account on this business date. */
    UNKNOWN_GIVE_UP("No such give-up waits for this account on this business date."),
    /** The account holds fewer lots than that. */
    POSITION_TOO_SMALL("The account holds fewer lots than that."),
    /** No backstop participant takes the position at this discount and can cover it. */
    NO_BACKSTOP("No backstop participant takes the position at this discount and can cover it."),
    /** The instrument has no order at a daily limit. */
    NOT_LOCKED("The instrument has no order at a daily limit."),
    /** No such delivery runs. */
    UNKNOWN_DELIVERY("No such delivery runs."),
    /** Hours of a delivery are metered once each, in their order. */
    HOUR_NOT_NEXT("Hours of a delivery are metered once each, in their order."),
    /** The hour has not ended in venue time. */
    HOUR_NOT_OVER("The hour has not ended in venue time."),
    /** Too few days of the contract month have a final fixing: two operators must approve its final settlement. */
    FIXINGS_INCOMPLETE(
            "Too few days of the contract month have a final fixing: two operators must approve its final settlement.");

    private static final RejectReason[] VALUES = values();

    private final String text;

    RejectReason(String text) {
        this.text = text;
    }

    /** One sentence for people. */
    public String text() {
        return text;
    }

    /** Whether what a refused order would have needed is counted in lots; else it is money. */
    public boolean isCountedInLots() {
        return this == POSITION_LIMIT || this == ACCOUNT_ORDER_LIMIT;
    }

    /** The reason with this {@link #ordinal()}, as carried on the wire. */
    public static RejectReason of(int code) {
        return VALUES[code];
    }
}
