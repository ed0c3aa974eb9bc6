package org.calx.gateway.rpc;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The names that parameters of methods which enter or cancel orders have, here or with Deribit (API 2.1.1). Any other name is
 * a slip of the pen, and an order without its {@code time_in_force}, or a cancellation without its {@code currency}, is not
 * what the caller meant: it is refused. What becomes of a known name is the method's own matter. {@code private/cancel} is
 * also taken with the order's own terms beside its id, by clients that send an order back whole.
 */
final class OrderParameters {
    private static final String ANY_METHOD = "access_token";
    private static final String ENTRY = "instrument_name amount contracts type label price time_in_force"
            + " display_amount post_only reject_post_only reduce_only trigger_price trigger_offset trigger advanced mmp"
            + " valid_until linked_order_type trigger_fill_condition otoco_config client_order_id linked_order_id"
            + " minimum_amount self_match good_til auction mmp_group stop_price max_show";
    private static final String CHANGE =
            "order_id amount contracts price post_only reduce_only reject_post_only advanced"
                    + " trigger_price trigger_offset mmp valid_until display_amount"
                    + " trigger trigger_fill_condition otoco_config stop_price max_show";
    private static final String BLOCK = "timestamp nonce role trades exchange_for_physical swap_months";
    private static final String MASS_CANCEL =
            "instrument_name currency kind type side session_id detailed freeze_quotes include_combos";

    private static final Map<String, Set<String>> NAMES = names(
            "private/buy",
            ENTRY,
            "private/sell",
            ENTRY,
            "private/edit",
            CHANGE,
            "private/cancel",
            "order_id " + ENTRY,
            "private/cancel_all",
            MASS_CANCEL,
            "private/cancel_all_by_instrument",
            MASS_CANCEL,
            "private/cancel_all_by_currency",
            MASS_CANCEL,
            "private/set_mmp_config",
            "index_name mmp_group interval frozen_time quantity_limit delta_limit vega_limit max_quote_quantity"
                    + " trade_limit block_rfq",
            "private/mass_quote",
            "quote_id mmp_group quotes detailed wait_for_response valid_until",
            "private/verify_block_trade",
            BLOCK,
            "private/execute_block_trade",
            BLOCK + " counterparty_signature",
            "private/invalidate_block_trade_signature",
            "signature",
            "private/calx.request_quote",
            "instrument_name amount contracts side timeout anonymous",
            "private/calx.bid_for_portfolio",
            "auction_id amount",
            "private/calx.give_up",
            "instrument_name amount contracts destination",
            "private/calx.take_up",
            "give_up_id accepted",
            "private/calx.exercise",
            "instrument_name amount contracts",
            "private/calx.instruct_exercise",
            "instrument_name amount",
            "private/calx.set_backstop",
            "product amount discount",
            "private/calx.set_kill_switch",
            "pulled",
            "private/reset_mmp",
            "index_name mmp_group block_rfq",
            "private/cancel_by_label",
            "label instrument_name currency kind type side session_id",
            "private/cancel_all_after",
            "timeout",
            "private/enable_cancel_on_disconnect",
            "scope grace",
            "private/disable_cancel_on_disconnect",
            "scope",
            "private/calx.resume_session",
            "session_id",
            "private/calx.resolve_order",
            "client_order_id");

    private OrderParameters() {}

    private static Map<String, Set<String>> names(String... methodsAndNames) {
        Map<String, Set<String>> names = new HashMap<>();
        for (int i = 0; i < methodsAndNames.length; i += 2) {
            Set<String> known = new TreeSet<>(Arrays.asList(methodsAndNames[i + 1].split(" ")));
            known.add(ANY_METHOD);
            names.put(methodsAndNames[i], known);
        }
        return names;
    }

    /** A method's handler that is asked only when it knows the name of every parameter. */
    static Method.Handler checked(String method, Method.Handler handler) {
        Set<String> known = NAMES.get(method);
        if (known == null) {
            throw new IllegalArgumentException("the parameters of " + method + " are not listed");
        }
        return call -> {
            for (String name : call.params().names()) {
                if (!known.contains(name)) {
                    throw RpcException.invalid(name, "there is no such parameter of " + method);
                }
            }
            return handler.handle(call);
        };
    }
}
