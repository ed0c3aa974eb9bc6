package org.calx.gateway.rpc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.AccountShape;
import org.calx.gateway.shape.DutyShape;
import org.calx.gateway.shape.FeeShape;
import org.calx.model.Currency;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.OrderTraffic;
import org.calx.view.PositionView;
import org.calx.view.SideView;
import org.calx.view.duty.DutyDay;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Positions and money. */
final class AccountMethods {
    private final RpcContext context;

    AccountMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("private/get_positions", this::positions)
                .bind("private/get_position", this::position)
                .bind("private/get_account_summary", this::summary)
                .bind("private/get_account_summaries", this::summaries)
                .bind("private/calx.get_duties", this::duties)
                .bind("public/calx.get_market_makers", call -> context.loop().ask(this::makers))
                .bind("private/calx.get_order_to_trade", this::traffic);
    }

    private CompletionStage<ArrayNode> duties(Call call) {
        return context.readAccount(call.identity(), account -> {
            ArrayNode list = Json.array();
            context.mirror()
                    .duties()
                    .of(account.accountId)
                    .forEach(day -> list.add(DutyShape.whole(day, account.name)));
            return list;
        });
    }

    private ArrayNode makers() {
        ArrayNode list = Json.array();
        for (DutyDay day : context.mirror().duties().days()) {
            AccountView account = context.mirror().accounts().get(day.terms.accountId());
            list.add(DutyShape.summary(day, account.name));
        }
        return list;
    }

    private CompletionStage<ArrayNode> traffic(Call call) {
        return context.readAccount(call.identity(), account -> {
            ArrayNode list = Json.array();
            for (OrderTraffic.Day day : account.traffic().days()) {
                if (day.businessDay == day.instrument.product.market.businessDay()) {
                    list.add(AccountShape.traffic(day));
                }
            }
            return list;
        });
    }

    private CompletionStage<ArrayNode> positions(Call call) {
        Predicate<InstrumentView> wanted = Selection.byCurrencyAndKind(call.params());
        return context.readAccount(call.identity(), account -> {
            ArrayNode list = Json.array();
            for (PositionView position : account.positions()) {
                if ((position.lots() != 0 || SideView.areHeld(account, position.instrument()))
                        && wanted.test(position.instrument())) {
                    list.add(AccountShape.position(
                            account, position, context.mirror().estimatedLogNs()));
                }
            }
            return list;
        });
    }

    private CompletionStage<ObjectNode> position(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        return context.readAccount(
                call.identity(),
                account -> AccountShape.position(
                        account, account.position(instrument), context.mirror().estimatedLogNs()));
    }

    private CompletionStage<ObjectNode> summary(Call call) {
        String code = call.params().text("currency");
        Optional<Currency> settlement = settlement(code);
        boolean extended = call.params().flag("extended", false);
        return context.readAccount(call.identity(), account -> {
            ObjectNode json = settlement
                    .map(currency -> AccountShape.summary(account, currency))
                    .orElseGet(() -> AccountShape.emptySummary(code));
            return extended ? identify(json, account) : json;
        });
    }

    private ObjectNode identify(ObjectNode json, AccountView account) {
        return FeeShape.put(
                AccountShape.identify(json, account),
                account,
                context.listings().products());
    }

    /** The settlement currency of this name, in any case of letters. */
    private static Optional<Currency> settlement(String code) {
        return Arrays.stream(Currency.values())
                .filter(currency -> currency.name().equalsIgnoreCase(code))
                .findFirst();
    }

    /** The currency of this name, or the one that the product of this code settles in. */
    static Currency settlement(String code, RpcContext context) {
        return settlement(code)
                .or(() -> context.listings().productByCode(code).map(product -> product.spec.currency()))
                .orElseThrow(() -> RpcException.invalid("currency", "there is no currency or product " + code));
    }

    private CompletionStage<ObjectNode> summaries(Call call) {
        return context.readAccount(call.identity(), account -> {
            ObjectNode json = identify(Json.object(), account);
            ArrayNode summaries = json.putArray("summaries");
            currencies(account, context).forEach(currency -> summaries.add(AccountShape.summary(account, currency)));
            return json;
        });
    }

    /** Currencies that something settles in or that the account has had. */
    static List<Currency> currencies(AccountView account, RpcContext context) {
        List<Currency> currencies = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            boolean traded =
                    context.listings().products().stream().anyMatch(product -> product.spec.currency() == currency);
            if (traded || account.has(currency)) {
                currencies.add(currency);
            }
        }
        return currencies;
    }
}
