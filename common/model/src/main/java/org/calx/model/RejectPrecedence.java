package org.calx.model;

import java.util.List;

/** Which refusal is given to a command that fails several checks: the one that stands first here, and in {@code docs/reference/rejects.md}. */
public final class RejectPrecedence {
    private static final List<RejectReason> ORDER = List.of(
            RejectReason.VENUE_NOT_OPEN,
            RejectReason.UNKNOWN_SENDER,
            RejectReason.STALE_EPOCH,
            RejectReason.COMMAND_TOO_OLD,
            RejectReason.OUTCOME_UNKNOWN,
            RejectReason.SIGNATURE_MISSING,
            RejectReason.SIGNATURE_INVALID,
            RejectReason.LATER_PROTOCOL_VERSION,
            RejectReason.NOT_AUTHORISED,
            RejectReason.SECOND_OPERATOR_NEEDED,
            RejectReason.TOO_MANY_PROPOSALS,
            RejectReason.NOT_NEXT_PROTOCOL_VERSION,
            RejectReason.VENUE_ALREADY_OPEN,
            RejectReason.INVALID_PARAMETER,
            RejectReason.ALREADY_DEFINED,
            RejectReason.CAPACITY_REACHED,
            RejectReason.UNKNOWN_MARKET,
            RejectReason.UNKNOWN_PRODUCT,
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.UNKNOWN_ACCOUNT,
            RejectReason.UNKNOWN_INDEX,
            RejectReason.DEADLINE_PASSED,
            RejectReason.WRONG_BUSINESS_DATE,
            RejectReason.WRONG_PHASE,
            RejectReason.NOT_SETTLED,
            RejectReason.UNKNOWN_PARAMETERS,
            RejectReason.PARAMETERS_DIFFER,
            RejectReason.PARAMETERS_GAP,
            RejectReason.STALE_PARAMETERS,
            RejectReason.FIXING_MISSING,
            RejectReason.FIXINGS_INCOMPLETE,
            RejectReason.FIXING_FINAL,
            RejectReason.ACCOUNT_FROZEN,
            RejectReason.ACCOUNT_NOT_EMPTY,
            RejectReason.UNKNOWN_API_KEY,
            RejectReason.TOO_MANY_API_KEYS,
            RejectReason.INSTRUMENT_IN_USE,
            RejectReason.UNKNOWN_PAYOFF_CODE,
            RejectReason.PAYOFF_CODE_REJECTED,
            RejectReason.CHANGE_OUT_OF_BOUNDS,
            RejectReason.TIME_LOCKED,
            RejectReason.KILL_SWITCH,
            RejectReason.IN_DEFAULT,
            RejectReason.INSTRUMENT_EXPIRED,
            RejectReason.INSTRUMENT_NOT_TRADING,
            RejectReason.MARKET_CLOSED,
            RejectReason.MARKET_HALTED,
            RejectReason.INSTRUMENT_HALTED,
            RejectReason.UNKNOWN_ORDER,
            RejectReason.UNKNOWN_TRADE,
            RejectReason.TRADE_CORRECTED,
            RejectReason.CORRECTION_TOO_LATE,
            RejectReason.BLOCKS_NOT_OFFERED,
            RejectReason.UNKNOWN_BLOCK,
            RejectReason.BLOCK_DIFFERS,
            RejectReason.BLOCK_TOO_SMALL,
            RejectReason.NO_CALL_TIME,
            RejectReason.MARGIN_COVERED,
            RejectReason.MARK_IN_DOUBT,
            RejectReason.POSITIONS_LEFT,
            RejectReason.NOTHING_OWED,
            RejectReason.ASSETS_LEFT,
            RejectReason.DEFAULT_OPEN,
            RejectReason.UNKNOWN_WITHDRAWAL,
            RejectReason.ENTRY_IN_FUTURE,
            RejectReason.ENTRY_BOOKED,
            RejectReason.ENTRY_TOO_OLD,
            RejectReason.UNKNOWN_PROPOSAL,
            RejectReason.TOO_MANY_WITHDRAWALS,
            RejectReason.AUCTION_RUNNING,
            RejectReason.UNKNOWN_AUCTION,
            RejectReason.NOT_INVITED,
            RejectReason.UNKNOWN_COLLATERAL,
            RejectReason.NOT_SAME_MEMBER,
            RejectReason.CLIENT_MONEY,
            RejectReason.NOT_EXERCISABLE,
            RejectReason.UNKNOWN_GIVE_UP,
            RejectReason.POSITION_TOO_SMALL,
            RejectReason.NO_BACKSTOP,
            RejectReason.NOT_LOCKED,
            RejectReason.UNKNOWN_DELIVERY,
            RejectReason.HOUR_NOT_NEXT,
            RejectReason.HOUR_NOT_OVER,
            RejectReason.NOT_LINKABLE,
            RejectReason.NOTHING_TO_REDUCE,
            RejectReason.TODAY_LOTS_EXCEEDED,
            RejectReason.OLDER_LOTS_EXCEEDED,
            RejectReason.CLOSABLE_LOTS_EXCEEDED,
            RejectReason.POSITION_MODE_LOCKED,
            RejectReason.DATE_PASSED,
            RejectReason.UNKNOWN_QUOTE_GROUP,
            RejectReason.QUOTE_GROUP_FROZEN,
            RejectReason.QUOTE_CROSSED,
            RejectReason.QUOTE_TOO_LARGE,
            RejectReason.QUANTITY_NOT_POSITIVE,
            RejectReason.QUANTITY_TOO_LARGE,
            RejectReason.QUANTITY_ALREADY_FILLED,
            RejectReason.TIME_IN_FORCE_NOT_ALLOWED,
            RejectReason.PRICE_OUT_OF_BAND,
            RejectReason.NO_REFERENCE_PRICE,
            RejectReason.NO_OPPOSITE_ORDERS,
            RejectReason.POST_ONLY_WOULD_TRADE,
            RejectReason.DUPLICATE_CLIENT_ORDER_ID,
            RejectReason.TOO_MANY_ORDERS,
            RejectReason.BOOK_FULL,
            RejectReason.ORDER_VALUE_LIMIT,
            RejectReason.POSITION_LIMIT,
            RejectReason.NO_RISK_ARRAY,
            RejectReason.INSUFFICIENT_MARGIN,
            RejectReason.TOO_MANY_SESSIONS,
            RejectReason.GUARANTEE_IN_USE,
            RejectReason.GUARANTEE_NOT_FUNDED,
            RejectReason.ALLOWANCE_EXCEEDED,
            RejectReason.HOLD_EXCEEDED,
            RejectReason.INSUFFICIENT_CASH,
            RejectReason.INSUFFICIENT_COLLATERAL,
            RejectReason.ACCOUNT_ORDER_LIMIT,
            RejectReason.FLOATING_LOSS,
            RejectReason.DRAWDOWN,
            RejectReason.LEVERAGE_LIMIT,
            RejectReason.EXPOSURE_LIMIT,
            RejectReason.UNKNOWN_SESSION,
            RejectReason.TOO_MANY_REQUESTS,
            RejectReason.ORDER_RATE,
            RejectReason.BLOCK_COUNTERPARTY);

    private static final int[] RANKS = ranks();

    private RejectPrecedence() {}

    private static int[] ranks() {
        int[] ranks = new int[RejectReason.values().length];
        for (int i = 0; i < ORDER.size(); i++) {
            ranks[ORDER.get(i).ordinal()] = 1 + i;
        }
        return ranks;
    }

    /** All refusals, the one that precedes all others first. */
    public static List<RejectReason> order() {
        return ORDER;
    }

    /** Whether the first is a refusal and comes before the second. */
    public static boolean precedes(RejectReason first, RejectReason second) {
        return first != RejectReason.NONE && RANKS[first.ordinal()] < RANKS[second.ordinal()];
    }
}
