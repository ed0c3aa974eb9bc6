package org.calx.gateway.rpc;

import org.calx.model.RejectReason;

/**
 * How a refusal of the exchange looks on the wire: Deribit's number and name where Deribit has the same error, else a number
 * from 20001 that it shares with no other. The {@link RejectReason} is told beside it.
 *
 * @param code number of the error
 * @param symbol name of the error
 */
public record RejectCode(int code, String symbol) {

    /** The code of a reason; {@link RejectReason#NONE} has none. */
    public static RejectCode of(RejectReason reason) {
        return switch (reason) {
            case NONE -> throw new IllegalArgumentException("not a refusal");
            case VENUE_NOT_OPEN -> new RejectCode(20_001, "venue_not_open");
            case UNKNOWN_SENDER -> new RejectCode(20_002, "unknown_sender");
            case STALE_EPOCH -> new RejectCode(20_003, "stale_epoch");
            case COMMAND_TOO_OLD -> new RejectCode(20_004, "command_too_old");
            case OUTCOME_UNKNOWN -> new RejectCode(20_005, "outcome_unknown");
            case NOT_AUTHORISED -> new RejectCode(11_042, "permission_denied");
            case VENUE_ALREADY_OPEN -> new RejectCode(20_006, "venue_already_open");
            case INVALID_PARAMETER -> new RejectCode(11_029, "invalid_arguments");
            case ALREADY_DEFINED -> new RejectCode(20_007, "already_defined");
            case CAPACITY_REACHED -> new RejectCode(20_008, "capacity_reached");
            case UNKNOWN_MARKET -> new RejectCode(20_009, "unknown_market");
            case UNKNOWN_PRODUCT -> new RejectCode(20_010, "unknown_product");
            case UNKNOWN_INSTRUMENT -> new RejectCode(10_020, "invalid_or_unsupported_instrument");
            case UNKNOWN_ACCOUNT -> new RejectCode(20_011, "unknown_account");
            case UNKNOWN_INDEX -> new RejectCode(20_012, "unknown_index");
            case WRONG_BUSINESS_DATE -> new RejectCode(20_013, "wrong_business_date");
            case WRONG_PHASE -> new RejectCode(20_014, "wrong_phase");
            case NOT_SETTLED -> new RejectCode(20_015, "not_settled");
            case FIXING_MISSING -> new RejectCode(20_016, "fixing_missing");
            case FIXING_FINAL -> new RejectCode(20_017, "fixing_final");
            case INSTRUMENT_EXPIRED, INSTRUMENT_NOT_TRADING, MARKET_CLOSED, MARKET_HALTED, INSTRUMENT_HALTED ->
                ofPhases(reason);
            case UNKNOWN_ORDER -> new RejectCode(10_004, "order_not_found");
            case QUANTITY_NOT_POSITIVE -> new RejectCode(10_002, "qty_too_low");
            case QUANTITY_TOO_LARGE -> new RejectCode(20_018, "quantity_too_large");
            case QUANTITY_ALREADY_FILLED -> new RejectCode(11_008, "already_filled");
            case TIME_IN_FORCE_NOT_ALLOWED -> new RejectCode(11_047, "unsupported_arg_combination");
            case PRICE_OUT_OF_BAND -> new RejectCode(10_011, "price_not_allowed");
            case NO_REFERENCE_PRICE -> new RejectCode(20_019, "no_reference_price");
            case NO_OPPOSITE_ORDERS -> new RejectCode(20_020, "no_opposite_orders");
            case POST_ONLY_WOULD_TRADE -> new RejectCode(11_054, "post_only_reject");
            case DUPLICATE_CLIENT_ORDER_ID -> new RejectCode(20_021, "duplicate_client_order_id");
            case TOO_MANY_ORDERS -> new RejectCode(20_022, "too_many_orders");
            case BOOK_FULL -> new RejectCode(20_023, "book_full");
            case POSITION_LIMIT -> new RejectCode(10_018, "non_pme_max_future_position_size");
            case NO_RISK_ARRAY -> new RejectCode(20_024, "no_risk_array");
            case INSUFFICIENT_MARGIN, INSUFFICIENT_CASH -> new RejectCode(10_009, "not_enough_funds");
            case SIGNATURE_MISSING -> new RejectCode(20_026, "signature_missing");
            case SIGNATURE_INVALID -> new RejectCode(20_027, "signature_invalid");
            case SECOND_OPERATOR_NEEDED -> new RejectCode(20_028, "second_operator_needed");
            case TOO_MANY_PROPOSALS -> new RejectCode(20_029, "too_many_proposals");
            case TOO_MANY_SESSIONS -> new RejectCode(20_060, "too_many_sessions");
            case UNKNOWN_SESSION -> new RejectCode(20_061, "unknown_session");
            case LATER_PROTOCOL_VERSION -> new RejectCode(20_070, "later_protocol_version");
            case NOT_NEXT_PROTOCOL_VERSION -> new RejectCode(20_071, "not_next_protocol_version");
            case ACCOUNT_ORDER_LIMIT, FLOATING_LOSS, DRAWDOWN, LEVERAGE_LIMIT, ORDER_RATE, ORDER_VALUE_LIMIT ->
                ofLimits(reason);
            case NOT_LINKABLE, NOTHING_TO_REDUCE, TODAY_LOTS_EXCEEDED, DATE_PASSED -> ofRareTerms(reason);
            case CLOSABLE_LOTS_EXCEEDED, OLDER_LOTS_EXCEEDED, POSITION_MODE_LOCKED, DEADLINE_PASSED ->
                ofRareTerms(reason);
            case UNKNOWN_QUOTE_GROUP, QUOTE_GROUP_FROZEN, QUOTE_CROSSED, QUOTE_TOO_LARGE -> ofQuotes(reason);
            case UNKNOWN_PARAMETERS, PARAMETERS_DIFFER, PARAMETERS_GAP, STALE_PARAMETERS -> ofParameters(reason);
            default -> ofAccounts(reason);
        };
    }

    private static RejectCode ofPhases(RejectReason reason) {
        return switch (reason) {
            case INSTRUMENT_EXPIRED -> new RejectCode(13_019, "orderbook_closed");
            case INSTRUMENT_NOT_TRADING -> new RejectCode(11_046, "outdated_instrument");
            case MARKET_CLOSED -> new RejectCode(10_041, "settlement_in_progress");
            case MARKET_HALTED -> new RejectCode(10_019, "locked_by_admin");
            case INSTRUMENT_HALTED -> new RejectCode(20_036, "instrument_halted");
            default -> throw new IllegalArgumentException("not about whether an instrument trades: " + reason);
        };
    }

    private static RejectCode ofLimits(RejectReason reason) {
        return switch (reason) {
            case ACCOUNT_ORDER_LIMIT -> new RejectCode(20_030, "account_order_limit");
            case FLOATING_LOSS -> new RejectCode(20_031, "floating_loss");
            case DRAWDOWN -> new RejectCode(20_032, "drawdown");
            case LEVERAGE_LIMIT -> new RejectCode(20_033, "leverage_limit");
            case ORDER_RATE -> new RejectCode(20_034, "order_rate");
            case ORDER_VALUE_LIMIT -> new RejectCode(20_035, "order_value_limit");
            default -> throw new IllegalArgumentException("not about limits: " + reason);
        };
    }

    private static RejectCode ofRareTerms(RejectReason reason) {
        return switch (reason) {
            case NOT_LINKABLE -> new RejectCode(20_090, "not_linkable");
            case NOTHING_TO_REDUCE -> new RejectCode(20_091, "nothing_to_reduce");
            case TODAY_LOTS_EXCEEDED -> new RejectCode(20_274, "today_lots_exceeded");
            case CLOSABLE_LOTS_EXCEEDED -> new RejectCode(20_280, "closable_lots_exceeded");
            case OLDER_LOTS_EXCEEDED -> new RejectCode(20_281, "older_lots_exceeded");
            case POSITION_MODE_LOCKED -> new RejectCode(20_282, "position_mode_locked");
            case DEADLINE_PASSED -> new RejectCode(13_888, "timed_out");
            case DATE_PASSED -> new RejectCode(20_092, "date_passed");
            default -> throw new IllegalArgumentException("not about terms that few orders have: " + reason);
        };
    }

    private static RejectCode ofAccounts(RejectReason reason) {
        return switch (reason) {
            case KILL_SWITCH -> new RejectCode(20_110, "kill_switch");
            case ACCOUNT_FROZEN -> new RejectCode(20_230, "account_frozen");
            case ACCOUNT_NOT_EMPTY -> new RejectCode(20_231, "account_not_empty");
            case UNKNOWN_API_KEY -> new RejectCode(20_232, "unknown_api_key");
            case TOO_MANY_API_KEYS -> new RejectCode(20_233, "too_many_api_keys");
            case TOO_MANY_REQUESTS -> new RejectCode(20_116, "too_many_quote_requests");
            case UNKNOWN_TRADE -> new RejectCode(20_117, "unknown_trade");
            case TRADE_CORRECTED -> new RejectCode(20_118, "trade_corrected");
            case MARK_IN_DOUBT -> new RejectCode(20_275, "mark_in_doubt");
            case MARGIN_COVERED -> new RejectCode(20_160, "margin_covered");
            case POSITIONS_LEFT -> new RejectCode(20_161, "positions_left");
            case NOTHING_OWED -> new RejectCode(20_162, "nothing_owed");
            case UNKNOWN_WITHDRAWAL -> new RejectCode(20_163, "unknown_withdrawal");
            case TOO_MANY_WITHDRAWALS -> new RejectCode(20_164, "too_many_withdrawals");
            case ENTRY_BOOKED -> new RejectCode(20_165, "bank_entry_booked");
            case ENTRY_TOO_OLD -> new RejectCode(20_166, "bank_entry_too_old");
            case NO_CALL_TIME -> new RejectCode(20_167, "no_call_time");
            case DEFAULT_OPEN -> new RejectCode(20_168, "default_open");
            case UNKNOWN_PROPOSAL -> new RejectCode(20_169, "unknown_proposal");
            case AUCTION_RUNNING -> new RejectCode(20_170, "auction_running");
            case UNKNOWN_AUCTION -> new RejectCode(20_171, "unknown_auction");
            case NOT_INVITED -> new RejectCode(20_172, "not_invited");
            case UNKNOWN_COLLATERAL -> new RejectCode(20_173, "unknown_collateral");
            case INSUFFICIENT_COLLATERAL -> new RejectCode(20_174, "insufficient_collateral");
            case CORRECTION_TOO_LATE -> new RejectCode(20_119, "correction_too_late");
            case BLOCKS_NOT_OFFERED -> new RejectCode(20_111, "blocks_not_offered");
            case BLOCK_TOO_SMALL -> new RejectCode(20_112, "block_too_small");
            case UNKNOWN_BLOCK -> new RejectCode(20_113, "unknown_block");
            case BLOCK_DIFFERS -> new RejectCode(20_114, "block_differs");
            case BLOCK_COUNTERPARTY -> new RejectCode(20_115, "block_counterparty");
            default -> ofClearing(reason);
        };
    }

    private static RejectCode ofClearing(RejectReason reason) {
        return switch (reason) {
            case NOT_SAME_MEMBER -> new RejectCode(20_180, "not_same_member");
            case CLIENT_MONEY -> new RejectCode(20_181, "client_money");
            case NOT_EXERCISABLE -> new RejectCode(20_183, "not_exercisable");
            case UNKNOWN_GIVE_UP -> new RejectCode(20_184, "unknown_give_up");
            case POSITION_TOO_SMALL -> new RejectCode(20_185, "position_too_small");
            case NO_BACKSTOP -> new RejectCode(20_186, "no_backstop");
            case NOT_LOCKED -> new RejectCode(20_187, "not_locked");
            case UNKNOWN_DELIVERY -> new RejectCode(20_188, "unknown_delivery");
            case HOUR_NOT_NEXT -> new RejectCode(20_189, "hour_not_next");
            case HOUR_NOT_OVER -> new RejectCode(20_190, "hour_not_over");
            case FIXINGS_INCOMPLETE -> new RejectCode(20_191, "fixings_incomplete");
            case GUARANTEE_IN_USE -> new RejectCode(20_290, "guarantee_in_use");
            case GUARANTEE_NOT_FUNDED -> new RejectCode(20_291, "guarantee_not_funded");
            case ALLOWANCE_EXCEEDED -> new RejectCode(20_192, "allowance_exceeded");
            case HOLD_EXCEEDED -> new RejectCode(20_193, "hold_exceeded");
            case INSTRUMENT_IN_USE -> new RejectCode(20_234, "instrument_in_use");
            case UNKNOWN_PAYOFF_CODE -> new RejectCode(20_260, "unknown_payoff_code");
            case PAYOFF_CODE_REJECTED -> new RejectCode(20_261, "payoff_code_rejected");
            case CHANGE_OUT_OF_BOUNDS -> new RejectCode(20_262, "change_out_of_bounds");
            case TIME_LOCKED -> new RejectCode(20_263, "time_locked");
            case IN_DEFAULT -> new RejectCode(20_270, "in_default");
            case ASSETS_LEFT -> new RejectCode(20_271, "assets_left");
            case ENTRY_IN_FUTURE -> new RejectCode(20_272, "entry_in_future");
            case EXPOSURE_LIMIT -> new RejectCode(20_273, "exposure_limit");
            default -> throw new IllegalArgumentException("a reason without a code: " + reason);
        };
    }

    private static RejectCode ofQuotes(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_QUOTE_GROUP -> new RejectCode(20_093, "unknown_mmp_group");
            case QUOTE_GROUP_FROZEN -> new RejectCode(20_094, "mmp_group_frozen");
            case QUOTE_CROSSED -> new RejectCode(20_095, "quote_crossed");
            case QUOTE_TOO_LARGE -> new RejectCode(20_096, "quote_too_large");
            default -> throw new IllegalArgumentException("not about quotes: " + reason);
        };
    }

    private static RejectCode ofParameters(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_PARAMETERS -> new RejectCode(20_080, "unknown_parameters");
            case PARAMETERS_DIFFER -> new RejectCode(20_081, "parameters_differ");
            case PARAMETERS_GAP -> new RejectCode(20_082, "parameters_gap");
            case STALE_PARAMETERS -> new RejectCode(20_083, "stale_parameters");
            default -> throw new IllegalArgumentException("not about parameters: " + reason);
        };
    }
}
