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
    /** The venue has not been opened yet. */
    VENUE_NOT_OPEN("The venue has not been opened yet."),
    /** The sender is not registered. */
    UNKNOWN_SENDER("The sender is not registered."),
    /** The sender has already started a newer epoch. */
    STALE_EPOCH("The sender has already started a newer epoch."),
    /** The command is older than the deduplication window, so its outcome is no longer known. */
    COMMAND_TOO_OLD("The command is older than the deduplication window, so its outcome is no longer known."),
    /** No command with this epoch and sequence is remembered. */
    OUTCOME_UNKNOWN("No command with this epoch and sequence is remembered."),
    /** The sender's role does not permit this command or this account. */
    NOT_AUTHORISED("The sender's role does not permit this command or this account."),
    /** The venue is already open. */
    VENUE_ALREADY_OPEN("The venue is already open."),
    /** A field of the command is outside its range. */
    INVALID_PARAMETER("A field of the command is outside its range."),
    /** This id or name already has a different definition. */
    ALREADY_DEFINED("This id or name already has a different definition."),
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
    /** A required earlier step has not been completed for this date. */
    NOT_SETTLED("A required earlier step has not been completed for this date."),
    /** A required fixing has not been published. */
    FIXING_MISSING("A required fixing has not been published."),
    /** The fixing is final and cannot be changed. */
    FIXING_FINAL("The fixing is final and cannot be changed."),
    /** The instrument has expired. */
    INSTRUMENT_EXPIRED("The instrument has expired."),
    /** The instrument is past its last trading day, has not started trading, or is uncrossing its auction. */
    INSTRUMENT_NOT_TRADING(
            "The instrument is past its last trading day, has not started trading, or is uncrossing its auction."),
    /** The market is closed. */
    MARKET_CLOSED("The market is closed."),
    /** The market is halted. */
    MARKET_HALTED("The market is halted."),
    /** The account has no such working order. */
    UNKNOWN_ORDER("The account has no such working order."),
    /** The quantity must be at least one lot. */
    QUANTITY_NOT_POSITIVE("The quantity must be at least one lot."),
    /** The quantity exceeds the maximum order size. */
    QUANTITY_TOO_LARGE("The quantity exceeds the maximum order size."),
    /** The new quantity is not above the filled quantity. */
    QUANTITY_ALREADY_FILLED("The new quantity is not above the filled quantity."),
    /** A market order must be immediate-or-cancel or fill-or-kill; a post-only order, and any order in an auction, must be able to rest. */
    TIME_IN_FORCE_NOT_ALLOWED(
            "A market order must be immediate-or-cancel or fill-or-kill; a post-only order, and any order in an"
                    + " auction, must be able to rest."),
    /** The price is outside the band around the reference price. */
    PRICE_OUT_OF_BAND("The price is outside the band around the reference price."),
    /** There is no reference price for the price band or the margin. */
    NO_REFERENCE_PRICE("There is no reference price for the price band or the margin."),
    /** A market order needs resting orders on the opposite side. */
    NO_OPPOSITE_ORDERS("A market order needs resting orders on the opposite side."),
    /** The post-only order would have traded immediately. */
    POST_ONLY_WOULD_TRADE("The post-only order would have traded immediately."),
    /** The account has used this client order id for another order. */
    DUPLICATE_CLIENT_ORDER_ID("The account has used this client order id for another order."),
    /** The account has reached its limit of working orders. */
    TOO_MANY_ORDERS("The account has reached its limit of working orders."),
    /** The venue has reached its capacity for working orders. */
    BOOK_FULL("The venue has reached its capacity for working orders."),
    /** The account's position and working orders would exceed its position limit. */
    POSITION_LIMIT("The account's position and working orders would exceed its position limit."),
    /** The instrument has no risk array, so its margin cannot be computed. */
    NO_RISK_ARRAY("The instrument has no risk array, so its margin cannot be computed."),
    /** The account's equity does not cover its margin requirement with this order. */
    INSUFFICIENT_MARGIN("The account's equity does not cover its margin requirement with this order."),
    /** The account's cash beyond its margin does not cover the amount. */
    INSUFFICIENT_CASH("The account's cash beyond its margin does not cover the amount."),
    /** The sender must sign its commands, and this command is unsigned. */
    SIGNATURE_MISSING("The sender must sign its commands, and this command is unsigned."),
    /** The signature does not match the command and the sender's key. */
    SIGNATURE_INVALID("The signature does not match the command and the sender's key."),
    /** This operator has already proposed the command. Four-eyes approval requires a different operator. */
    SECOND_OPERATOR_NEEDED(
            "This operator has already proposed the command. Four-eyes approval requires a different operator."),
    /** The limit of pending four-eyes proposals has been reached. */
    TOO_MANY_PROPOSALS("The limit of pending four-eyes proposals has been reached."),
    /** The limit of open sessions has been reached. */
    TOO_MANY_SESSIONS("The limit of open sessions has been reached."),
    /** The account has no such session, or the session has ended. */
    UNKNOWN_SESSION("The account has no such session, or the session has ended."),
    /** The quantity exceeds the account's maximum order size. */
    ACCOUNT_ORDER_LIMIT("The quantity exceeds the account's maximum order size."),
    /** The account's unrealised loss exceeds its limit, so it cannot increase positions. */
    FLOATING_LOSS("The account's unrealised loss exceeds its limit, so it cannot increase positions."),
    /** The account's drawdown exceeds its limit, so it cannot increase positions. */
    DRAWDOWN("The account's drawdown exceeds its limit, so it cannot increase positions."),
    /** The account's positions and working orders would exceed its leverage limit. */
    LEVERAGE_LIMIT("The account's positions and working orders would exceed its leverage limit."),
    /** The account has reached its limit of orders per second. */
    ORDER_RATE("The account has reached its limit of orders per second."),
    /** The venue's active protocol version does not support this command. */
    LATER_PROTOCOL_VERSION("The venue's active protocol version does not support this command."),
    /** Only the next protocol version can be activated. */
    NOT_NEXT_PROTOCOL_VERSION("Only the next protocol version can be activated."),
    /** No parameter set with this version is staged. */
    UNKNOWN_PARAMETERS("No parameter set with this version is staged."),
    /** The digest of the staged parameter set differs from the digest in the command. */
    PARAMETERS_DIFFER("The digest of the staged parameter set differs from the digest in the command."),
    /** The parameter set has no risk array or no tier for a listed contract. */
    PARAMETERS_GAP("The parameter set has no risk array or no tier for a listed contract."),
    /** A parameter set with this or a higher version has already been activated in the market. */
    STALE_PARAMETERS("A parameter set with this or a higher version has already been activated in the market."),
    /**
     * Only two unlinked limit orders that can rest, with the buy below the sell, can be linked. A linked order
     * cannot be repriced.
     */
    NOT_LINKABLE("Only two unlinked limit orders that can rest, with the buy below the sell, can be linked. A linked"
            + " order cannot be repriced."),
    /** The order is reduce-only, and the account has no opposite position. */
    NOTHING_TO_REDUCE("The order is reduce-only, and the account has no opposite position."),
    /** The order's good-till time has already passed in venue time. */
    DATE_PASSED("The order's good-till time has already passed in venue time."),
    /** The account has no such quote group. */
    UNKNOWN_QUOTE_GROUP("The account has no such quote group."),
    /** The quote group has reached a limit and is frozen. */
    QUOTE_GROUP_FROZEN("The quote group has reached a limit and is frozen."),
    /** The quote's bid is not below its offer. */
    QUOTE_CROSSED("The quote's bid is not below its offer."),
    /** The quote would exceed the quote group's size limit for this side of the instrument. */
    QUOTE_TOO_LARGE("The quote would exceed the quote group's size limit for this side of the instrument."),
    /** The order's value exceeds the product's limit. */
    ORDER_VALUE_LIMIT("The order's value exceeds the product's limit."),
    /** The account's kill switch is active, so new orders are blocked until it is lifted. */
    KILL_SWITCH("The account's kill switch is active, so new orders are blocked until it is lifted."),
    /** Block trades are not enabled for this product. */
    BLOCKS_NOT_OFFERED("Block trades are not enabled for this product."),
    /** The quantity is below the product's minimum block size. */
    BLOCK_TOO_SMALL("The quantity is below the product's minimum block size."),
    /**
     * No such block trade is pending for the account. It was confirmed, withdrawn, has expired, or is the account's
     * own.
     */
    UNKNOWN_BLOCK("No such block trade is pending for the account. It was confirmed, withdrawn, has expired, or is the"
            + " account's own."),
    /** The terms or the nonce differ from those that the counterparty entered. */
    BLOCK_DIFFERS("The terms or the nonce differ from those that the counterparty entered."),
    /** The block trade would exceed the counterparty's limits or margin. */
    BLOCK_COUNTERPARTY("The block trade would exceed the counterparty's limits or margin."),
    /** The limit of open RFQs has been reached. */
    TOO_MANY_REQUESTS("The limit of open RFQs has been reached."),
    /** No trade with this id exists. */
    UNKNOWN_TRADE("No trade with this id exists."),
    /** The trade has already been busted or price-adjusted. */
    TRADE_CORRECTED("The trade has already been busted or price-adjusted."),
    /** The time limit for correcting this trade has passed. */
    CORRECTION_TOO_LATE("The time limit for correcting this trade has passed."),
    /** The instrument is halted, by an operator or because its price has reached a daily limit. */
    INSTRUMENT_HALTED("The instrument is halted, by an operator or because its price has reached a daily limit."),
    /** The account's equity covers its margin requirement. */
    MARGIN_COVERED("The account's equity covers its margin requirement."),
    /** The account still has positions or orders. */
    POSITIONS_LEFT("The account still has positions or orders."),
    /** The account owes nothing in the currency. */
    NOTHING_OWED("The account owes nothing in the currency."),
    /** The account has no such pending withdrawal. It may have been paid, cancelled or returned. */
    UNKNOWN_WITHDRAWAL("The account has no such pending withdrawal. It may have been paid, cancelled or returned."),
    /** The account has reached its limit of pending withdrawals. */
    TOO_MANY_WITHDRAWALS("The account has reached its limit of pending withdrawals."),
    /** This bank statement entry has already been booked. */
    ENTRY_BOOKED("This bank statement entry has already been booked."),
    /** The bank statement entry is too old to be checked for duplicates. */
    ENTRY_TOO_OLD("The bank statement entry is too old to be checked for duplicates."),
    /** The venue has not set a deadline for margin calls. */
    NO_CALL_TIME("The venue has not set a deadline for margin calls."),
    /** Default resources, and gains that a defaulter has not paid for, cannot leave while the default is open. */
    DEFAULT_OPEN("Default fund contributions and unpaid gains cannot leave while a default is open."),
    /** No four-eyes proposal with this number is pending. */
    UNKNOWN_PROPOSAL("No four-eyes proposal with this number is pending."),
    /** The account's portfolio is being auctioned. */
    AUCTION_RUNNING("The account's portfolio is being auctioned."),
    /** No such portfolio auction is running. */
    UNKNOWN_AUCTION("No such portfolio auction is running."),
    /** Only default fund contributors may bid in this auction, and an account cannot bid for its own portfolio. */
    NOT_INVITED(
            "Only default fund contributors may bid in this auction, and an account cannot bid for its own portfolio."),
    /** The venue has not declared this collateral type. */
    UNKNOWN_COLLATERAL("The venue has not declared this collateral type."),
    /** The account holds too little of this collateral, or needs it to cover its margin requirement. */
    INSUFFICIENT_COLLATERAL(
            "The account holds too little of this collateral, or needs it to cover its margin requirement."),
    /** The accounts belong to different clearing members, or this account may not transfer their funds. */
    NOT_SAME_MEMBER("The accounts belong to different clearing members, or this account may not transfer their funds."),
    /**
     * Client money can move to the clearing member only as agreed fees, or to repay margin and settlement advances.
     */
    CLIENT_MONEY("Client money can move to the clearing member only as agreed fees, or to repay margin and settlement"
            + " advances."),
    /** The instrument is not an option that can be exercised now. */
    NOT_EXERCISABLE("The instrument is not an option that can be exercised now."),
    /** No such give-up is pending for this account on this business date. */
    UNKNOWN_GIVE_UP("No such give-up is pending for this account on this business date."),
    /** The quantity exceeds the account's position. */
    POSITION_TOO_SMALL("The quantity exceeds the account's position."),
    /** No backstop participant accepts this discount and has enough margin for the position. */
    NO_BACKSTOP("No backstop participant accepts this discount and has enough margin for the position."),
    /** The instrument has no order at a daily limit. */
    NOT_LOCKED("The instrument has no order at a daily limit."),
    /** No such delivery is in progress. */
    UNKNOWN_DELIVERY("No such delivery is in progress."),
    /** Delivery hours must be metered in order, once each. */
    HOUR_NOT_NEXT("Delivery hours must be metered in order, once each."),
    /** The hour has not ended in venue time. */
    HOUR_NOT_OVER("The hour has not ended in venue time."),
    /** Too few days of the contract month have a final fixing, so its final settlement needs four-eyes approval. */
    FIXINGS_INCOMPLETE(
            "Too few days of the contract month have a final fixing, so its final settlement needs four-eyes approval."),
    /** The account has not allowed this service to hold that much. */
    ALLOWANCE_EXCEEDED("The account has not allowed this service to hold that much."),
    /** The service holds less of the account's cash than that. */
    HOLD_EXCEEDED("The service holds less of the account's cash than that."),
    /** The account is restricted, frozen or closed. */
    ACCOUNT_FROZEN("The account is restricted, frozen or closed."),
    /** The account still has orders, positions, deliveries, money, collateral, or obligations to or as a clearing member. */
    ACCOUNT_NOT_EMPTY(
            "The account still has orders, positions, deliveries, money, collateral, or obligations to or as a clearing member."),
    /** The account has no such API key, or it is already revoked. */
    UNKNOWN_API_KEY("The account has no such API key, or it is already revoked."),
    /** The account has its max number of API keys and sessions. */
    TOO_MANY_API_KEYS("The account has its max number of API keys and sessions."),
    /** The instrument has not expired, or another instrument, a delivery or a parameter set still refers to it. */
    INSTRUMENT_IN_USE(
            "The instrument has not expired, or another instrument, a delivery or a parameter set still refers to it."),
    UNKNOWN_PAYOFF_CODE("No complete module with this digest has been staged."),
    PAYOFF_CODE_REJECTED("The module does not have this digest or does not pass admission."),
    CHANGE_OUT_OF_BOUNDS("The change is outside the bounds of the governance rules."),
    TIME_LOCKED("The change is approved, but its time lock has not ended."),
    IN_DEFAULT("The account, its clearing member or an account that it guarantees has a debt that is not covered."),
    ASSETS_LEFT(
            "The defaulter still has held cash, a subaccount with positions or orders, or assets without a collateral price."),
    ENTRY_IN_FUTURE("The bank entry is dated more than a day after the venue's date."),
    EXPOSURE_LIMIT("The venue's gross exposure would exceed its numeric bound."),
    /** Orders that already work count too. */
    TODAY_LOTS_EXCEEDED(
            "The account's close-today orders would exceed the lots that it has opened on this business date."),
    MARK_IN_DOUBT(
            "The account's shortfall or its remaining positions depend on a mark that is stale, doubtful or off the index."),
    CLOSABLE_LOTS_EXCEEDED("The account's closing orders would exceed the long or short lots that it holds."),
    OLDER_LOTS_EXCEEDED(
            "The account's close-yesterday orders would exceed the lots that it holds from earlier business dates."),
    POSITION_MODE_LOCKED(
            "The position mode cannot change while the account has working orders, or is both long and short in an instrument."),
    DEADLINE_PASSED("The request reached the exchange at or after its deadline, and was not executed."),
    GUARANTEE_IN_USE("A guarantee or line that is in use cannot be lowered, nor can the capital behind a line."),
    GUARANTEE_NOT_FUNDED(
            "The guarantee exceeds the guarantor's withdrawable cash, or the line exceeds the house's free capital.");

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
