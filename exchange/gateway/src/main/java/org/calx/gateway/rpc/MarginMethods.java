package org.calx.gateway.rpc;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.gateway.internal.order.ClosePreview;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.AccountShape;
import org.calx.gateway.shape.MarginShape;
import org.calx.gateway.shape.Prices;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;
import org.calx.view.PriceLimits;
import org.calx.view.ProductView;
import org.calx.view.margin.AccountMargin;
import org.calx.view.margin.Hypothesis;
import org.calx.view.margin.HypotheticalOrder;
import org.calx.view.margin.OrderRisk;
import org.calx.view.margin.UnknownRiskException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What margin would be: answered here from the event stream by the functions that the exchange decides by. */
final class MarginMethods {
    static final int MAX_ORDERS = 100;
    static final int MAX_POSITIONS = 1_000;
    private static final String CANCELLED = "cancelled_orders";
    private static final long MAX_LOTS = 1_000_000_000L;

    private final RpcContext context;

    MarginMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("private/get_margins", this::margins)
                .bind("private/simulate_portfolio", this::simulate)
                .bind("private/calx.what_if", this::whatIf);
    }

    private CompletionStage<ObjectNode> margins(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        long lots = lots(OrderNumbers.lots(call.params()), "amount");
        long ticks = OrderNumbers.ticks(call.params(), instrument);
        return ask(call, account -> {
            Currency currency = instrument.product.spec.currency();
            AccountMargin now = margin(account, Hypothesis.NOTHING);
            long before = now.requiredMicros(currency);
            ObjectNode json = Json.object();
            for (Side side : Side.values()) {
                HypotheticalOrder order = new HypotheticalOrder(instrument, side, ticks, lots);
                AccountMargin with = margin(account, Hypothesis.order(order));
                long stressMicros = with.stressMicros(currency);
                long after = Math.max(
                        with.requirementMicros(currency),
                        with.opensPosition(currency) || OrderRisk.of(now, order).raises()
                                ? stressMicros
                                : now.stressMicros(currency));
                String name = side == Side.BUY ? "buy" : "sell";
                json.put(name, Json.micros(after - before));
                if (instrument.product.stressMargin().isOn()) {
                    json.put(name + "_stress_margin", Json.micros(stressMicros));
                }
            }
            long nowNs = context.mirror().estimatedLogNs();
            return json.put("min_price", price(instrument, Side.SELL, nowNs))
                    .put("max_price", price(instrument, Side.BUY, nowNs));
        });
    }

    private static BigDecimal price(InstrumentView instrument, Side side, long nowNs) {
        return Prices.price(instrument, PriceLimits.limitTicks(instrument, side, nowNs));
    }

    private CompletionStage<ObjectNode> simulate(Call call) {
        Currency currency = AccountMethods.settlement(call.params().text("currency"), context);
        boolean onTop = call.params().flag("add_positions", true);
        Map<InstrumentView, Long> positions = positions(call.params());
        return ask(call, account -> {
            Hypothesis hypothesis = new Hypothesis(onTop, positions, List.of());
            AccountMargin margin = margin(account, hypothesis);
            return AccountShape.summary(
                    account, currency, margin.requirementMicros(currency), margin.stressMicros(currency));
        });
    }

    private CompletionStage<ObjectNode> whatIf(Call call) {
        boolean onTop = call.params().flag("add_positions", true);
        Map<InstrumentView, Long> positions = positions(call.params());
        List<Params> orders = call.params().objects("orders", MAX_ORDERS);
        boolean isSingle = onTop && positions.isEmpty() && orders.size() == 1;
        boolean isReduceOnly = orders.stream().anyMatch(order -> order.flag("reduce_only", false));
        if (isReduceOnly && !isSingle) {
            throw RpcException.invalid("reduce_only", "is only for a single order on the account's real positions");
        }
        return ask(call, account -> {
            List<HypotheticalOrder> basket = new ArrayList<>();
            orders.forEach(order -> basket.add(order(order)));
            ClosePreview single = isSingle ? new ClosePreview(account, basket.getFirst(), isReduceOnly) : null;
            return whatIf(account, new Hypothesis(onTop, positions, basket), cancelled(account, call.params()), single);
        });
    }

    /** An order that has ended meanwhile is already as the question assumes it. */
    private static Set<OrderView> cancelled(AccountView account, Params params) {
        Set<String> ids = params.has(CANCELLED) ? Set.copyOf(params.texts(CANCELLED)) : Set.of();
        return account.openOrders().stream()
                .filter(order -> ids.contains(Long.toString(order.orderId)))
                .collect(Collectors.toSet());
    }

    private ObjectNode whatIf(
            AccountView account, Hypothesis hypothesis, Set<OrderView> cancelled, ClosePreview single) {
        AccountMargin before = margin(account, Hypothesis.NOTHING);
        AccountMargin after = margin(account, hypothesis).without(cancelled);
        OnceFilled filled = OnceFilled.of(account, hypothesis, cancelled, other -> margin(account, other));
        ObjectNode json = Json.object().put("as_of_event", context.client().lastEventSequence());
        List<Integer> productIds = Stream.concat(
                        hypothesis.positions().keySet().stream(),
                        hypothesis.orders().stream().map(HypotheticalOrder::instrument))
                .map(instrument -> instrument.spec.productId())
                .toList();
        ArrayNode currencies = json.putArray("currencies");
        for (Currency currency : AccountMethods.currencies(account, context)) {
            ObjectNode totals = MarginShape.currency(
                    account,
                    currency,
                    before.requirementMicros(currency),
                    after.requirementMicros(currency),
                    productIds,
                    after.stressMicros(currency),
                    after.opensPosition(currency)
                            || single == null
                                    && hypothesis.orders().stream().anyMatch(order -> OrderRisk.of(before, order)
                                            .raises()));
            totals.put("added", Json.micros(after.requiredMicros(currency) - before.requiredMicros(currency)));
            if (single != null && single.order().instrument().product.spec.currency() == currency) {
                totals.put("accepted", single.isAccepted(totals.get("accepted").asBoolean(), before, after));
            }
            totals.put("initial_margin_before", Json.micros(before.requiredMicros(currency)));
            currencies.add(totals.set("once_filled", filled.json(currency)));
        }
        ArrayNode products = json.putArray("products");
        for (ProductView product : context.listings().products()) {
            products.add(MarginShape.product(product, before, after));
        }
        return json;
    }

    private HypotheticalOrder order(Params params) {
        InstrumentView instrument = params.instrument(context.listings());
        Side side = params.direction();
        long lots = lots(OrderNumbers.lots(params), "amount");
        long ticks = params.has("price") ? OrderNumbers.ticks(params, instrument) : marketTicks(instrument, side);
        return new HypotheticalOrder(instrument, side, ticks, lots);
    }

    /** The limit of an order without a price: that of a market order. */
    private long marketTicks(InstrumentView instrument, Side side) {
        var best = instrument.book.best(side.opposite());
        if (best == null || instrument.product.parameters() == null) {
            throw RpcException.refused(RejectReason.NO_OPPOSITE_ORDERS);
        }
        return PriceLimits.marketTicks(
                instrument, side, best.getKey(), context.mirror().estimatedLogNs());
    }

    private Map<InstrumentView, Long> positions(Params params) {
        Map<InstrumentView, Long> positions = new LinkedHashMap<>();
        params.wholes("simulated_positions", MAX_POSITIONS).forEach((symbol, lots) -> {
            InstrumentView instrument = context.listings()
                    .bySymbol(symbol)
                    .orElseThrow(() -> RpcException.invalid("simulated_positions", "there is no instrument " + symbol));
            if (Math.abs(lots) > MAX_LOTS) {
                throw RpcException.invalid("simulated_positions", "at most " + MAX_LOTS + " lots");
            }
            positions.put(instrument, lots);
        });
        return positions;
    }

    private static long lots(long lots, String param) {
        if (lots < 1 || lots > MAX_LOTS) {
            throw RpcException.invalid(param, "must be from 1 to " + MAX_LOTS + " lots");
        }
        return lots;
    }

    private AccountMargin margin(AccountView account, Hypothesis hypothesis) {
        int protocolVersion = context.mirror().venue().protocolVersion();
        return new AccountMargin(account, context.listings(), hypothesis, protocolVersion);
    }

    /** Asks on the loop's thread; what cannot be computed is refused as the exchange would refuse it. */
    private CompletionStage<ObjectNode> ask(Call call, Function<AccountView, ObjectNode> question) {
        return context.readAccount(call.identity(), account -> {
            try {
                return question.apply(account);
            } catch (UnknownRiskException e) {
                throw RpcException.known(
                        ErrorCode.NOT_FOUND,
                        "instrument_name",
                        RejectReason.NO_RISK_ARRAY,
                        "the margin of " + e.getMessage() + " cannot be computed yet");
            } catch (ArithmeticException e) {
                throw RpcException.invalid("amount", "prices times lots are beyond what can be counted");
            }
        });
    }
}
