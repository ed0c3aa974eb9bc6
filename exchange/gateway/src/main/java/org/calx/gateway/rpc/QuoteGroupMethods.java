package org.calx.gateway.rpc;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.calx.api.client.CommandOutcome;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.MmpShape;
import org.calx.model.Decimals;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.RejectReason;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.QuoteGroupView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Market-maker protection. A group has the name that {@code mmp_group} gives it, or that of the index for orders that say {@code mmp}
 * alone; it protects orders in every instrument.
 */
final class QuoteGroupMethods {
    private static final String INDEX = "index_name";
    private static final String GROUP = "mmp_group";
    private static final String VEGA = "vega_limit";
    private static final int DELTA_SCALE = 4;
    private static final int MONEY_SCALE = 6;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int MAX_SECONDS = (int) (QuoteGroupLimits.MAX_PERIOD_NS / SECOND_NS);

    private final RpcContext context;
    private final OrderCommands commands;

    QuoteGroupMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/set_mmp_config", this::set)
                .bind(
                        "private/get_mmp_config",
                        call -> context.readAccount(call.identity(), account -> configs(call.params(), account)))
                .bind(
                        "private/get_mmp_status",
                        call -> context.readAccount(call.identity(), account -> frozen(call.params(), account)))
                .bind("private/reset_mmp", this::reset);
    }

    private CompletionStage<JsonNode> set(Call call) {
        Params params = call.params();
        if (params.has("block_rfq") && !params.text("block_rfq").equals("false")) {
            throw RpcException.ofParam(ErrorCode.NOT_IMPLEMENTED, "block_rfq", "not offered");
        }
        String group = name(params).orElseThrow(() -> RpcException.invalid(GROUP, "this or index_name must be given"));
        QuoteGroupLimits limits = limits(params);
        int accountId = call.identity().accountId();
        long vegaMicros = limits.isNone() ? 0 : decimal(params, VEGA, MONEY_SCALE, "an amount");
        return OrderCommands.send(() -> vegaMicros == 0
                        ? context.clientFor(call).setQuoteGroup(accountId, limits, group)
                        : context.clientFor(call).setVegaQuoteGroup(accountId, limits, vegaMicros, group))
                .thenApply(outcome -> {
                    commands.accepted(outcome, vegaMicros == 0 ? GROUP : VEGA, "this venue has no such protection yet");
                    return config(new QuoteGroupView((int) outcome.reference(), group, limits, 0, vegaMicros));
                });
    }

    private static QuoteGroupLimits limits(Params params) {
        long intervalNs = seconds(params, "interval");
        if (intervalNs == 0) {
            return QuoteGroupLimits.NONE;
        }
        long trades = lots(params, "trade_limit");
        return new QuoteGroupLimits(
                intervalNs,
                seconds(params, "frozen_time"),
                lots(params, "quantity_limit"),
                decimal(params, "delta_limit", DELTA_SCALE, "a number of lots"),
                (int) Math.min(Integer.MAX_VALUE, trades),
                lots(params, "max_quote_quantity"));
    }

    private static long seconds(Params params, String name) {
        long seconds = params.whole(name);
        if (seconds < 0 || seconds > MAX_SECONDS) {
            throw RpcException.invalid(name, "must be from 0 to " + MAX_SECONDS + " seconds");
        }
        return seconds * SECOND_NS;
    }

    private static long lots(Params params, String name) {
        return params.has(name) ? OrderNumbers.lots(params, name) : 0;
    }

    private static long decimal(Params params, String name, int scale, String what) {
        try {
            return Decimals.parse(params.optionalText(name).orElse("0"), scale);
        } catch (ArithmeticException | NumberFormatException e) {
            throw RpcException.invalid(name, "must be " + what + " with at most " + scale + " decimals");
        }
    }

    private CompletionStage<JsonNode> reset(Call call) {
        int accountId = call.identity().accountId();
        return commands.upToDate()
                .thenCompose(known -> context.loop().ask(() -> group(call.params(), context.account(call.identity()))
                        .number()))
                .thenCompose(number ->
                        OrderCommands.send(() -> context.clientFor(call).resetQuoteGroup(accountId, number)))
                .thenApply((CommandOutcome outcome) -> {
                    commands.accepted(outcome);
                    return Json.text("ok");
                });
    }

    /** The name that a request gives a group, if it gives one. */
    private static Optional<String> name(Params params) {
        return params.optionalText(GROUP).or(() -> params.optionalText(INDEX));
    }

    private static QuoteGroupView group(Params params, AccountView account) {
        return find(
                account,
                name(params).orElseThrow(() -> RpcException.invalid(GROUP, "this or index_name must be given")));
    }

    /** The account's group of this name. */
    static QuoteGroupView find(AccountView account, String name) {
        return account.quoteGroups().values().stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow(() -> RpcException.known(
                        ErrorCode.NOT_FOUND,
                        GROUP,
                        RejectReason.UNKNOWN_QUOTE_GROUP,
                        "the account has no group " + name + ": private/set_mmp_config makes it"));
    }

    /** The number of the group that an order names by {@code mmp_group}, or by {@code mmp} for that of its index; 0 for none. */
    static int ofOrder(Params params, InstrumentView instrument, AccountView account) {
        if (!params.has(GROUP) && !params.flag("mmp", false)) {
            return 0;
        }
        String name = params.optionalText(GROUP).orElse(instrument.product.spec.code());
        return find(account, name).number();
    }

    private ArrayNode configs(Params params, AccountView account) {
        ArrayNode json = Json.array();
        account.quoteGroups().values().stream()
                .filter(group -> name(params).map(group.name()::equals).orElse(true))
                .forEach(group -> json.add(config(group)));
        return json;
    }

    private ArrayNode frozen(Params params, AccountView account) {
        Optional<String> wanted = name(params);
        return Json.array()
                .addAll(MmpShape.frozen(
                                account,
                                group -> wanted.map(group.name()::equals).orElse(true),
                                context.mirror())
                        .toList());
    }

    private ObjectNode config(QuoteGroupView group) {
        QuoteGroupLimits limits = group.limits();
        ObjectNode json = MmpShape.named(group, context.listings())
                .put("id", group.number())
                .put("interval", limits.windowNs() / SECOND_NS)
                .put("frozen_time", limits.freezeNs() / SECOND_NS);
        put(json, "quantity_limit", limits.lots());
        if (limits.deltaBps() != 0) {
            json.put("delta_limit", Json.decimal(limits.deltaBps(), DELTA_SCALE));
        }
        if (group.vegaMicros() != 0) {
            json.put(VEGA, Json.micros(group.vegaMicros()));
        }
        put(json, "trade_limit", limits.fills());
        put(json, "max_quote_quantity", limits.quoteLots());
        return json;
    }

    private static void put(ObjectNode json, String name, long limit) {
        if (limit != 0) {
            json.put(name, limit);
        }
    }
}
