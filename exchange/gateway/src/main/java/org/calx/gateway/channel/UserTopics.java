package org.calx.gateway.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.AccountShape;
import org.calx.gateway.shape.DutyShape;
import org.calx.gateway.shape.MmpShape;
import org.calx.gateway.shape.OrderShape;
import org.calx.gateway.shape.TradeShape;
import org.calx.model.Currency;
import org.calx.view.AccountView;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;
import org.calx.view.PositionView;
import org.calx.view.QuoteGroupView;
import org.calx.view.UserTrade;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the names of an account's channels and makes their topics. */
final class UserTopics {
    private static final String DUTIES = "user.calx.duties";
    private static final String MMP_PREFIX = "user.mmp_trigger.";

    private final MarketTopics markets;
    private final VenueMirror mirror;

    UserTopics(MarketTopics markets, VenueMirror mirror) {
        this.markets = markets;
        this.mirror = mirror;
    }

    /** The topic of an account's channel; empty if there is no such channel. */
    Optional<Topic> make(String channel, AccountView account) {
        String[] parts = channel.split("\\.", -1);
        int last = parts.length - 1;
        if (channel.equals(DUTIES)) {
            return Optional.of(duties(channel, account));
        }
        if (last == 2 && parts[1].equals("portfolio")) {
            return Optional.of(portfolio(channel, account, parts[2]).about(account, TopicIndex.MARKS));
        }
        if (channel.startsWith(MMP_PREFIX)) {
            return Optional.of(mmpTriggers(channel, account, channel.substring(MMP_PREFIX.length()))
                    .about(account));
        }
        if (last < 3) {
            return Optional.empty();
        }
        Optional<Interval> interval = Interval.of(parts[last]);
        Optional<Predicate<InstrumentView>> wanted = markets.selection(parts, 2, last);
        if (interval.isEmpty() || wanted.isEmpty()) {
            return Optional.empty();
        }
        return switch (parts[1]) {
            case "orders" ->
                Optional.of(orders(channel, interval.get(), account, wanted.get())
                        .at(Topic.Stage.UPDATES)
                        .about(account));
            case "trades" ->
                Optional.of(trades(channel, interval.get(), account, wanted.get())
                        .at(Topic.Stage.FILLS)
                        .onlyIf(changes -> !changes.userTrades().isEmpty())
                        .about(account));
            case "changes" ->
                Optional.of(changes(channel, interval.get(), account, wanted.get())
                        .at(Topic.Stage.UPDATES)
                        .about(account));
            default -> Optional.empty();
        };
    }

    private static Topic orders(
            String channel, Interval interval, AccountView account, Predicate<InstrumentView> wanted) {
        return new RowsTopic(channel, interval, interval == Interval.RAW, changes -> ordersOf(changes, account, wanted)
                .map(order -> Topic.row(order, OrderShape::write)));
    }

    private static Stream<OrderView> ordersOf(Changes changes, AccountView account, Predicate<InstrumentView> wanted) {
        return changes.orders().stream()
                .filter(order -> order.accountId == account.accountId && wanted.test(order.instrument));
    }

    private static Topic trades(
            String channel, Interval interval, AccountView account, Predicate<InstrumentView> wanted) {
        return new RowsTopic(channel, interval, false, changes -> tradesOf(changes, account, wanted)
                .map(mine -> Topic.row(mine, TradeShape::write)));
    }

    private static Stream<UserTrade> tradesOf(Changes changes, AccountView account, Predicate<InstrumentView> wanted) {
        return changes.userTrades().stream()
                .filter(mine -> mine.order().accountId == account.accountId && wanted.test(mine.order().instrument));
    }

    private Topic changes(String channel, Interval interval, AccountView account, Predicate<InstrumentView> wanted) {
        return new RowsTopic(channel, interval, true, changes -> changes.instruments().stream()
                .filter(wanted)
                .flatMap(instrument -> changesOf(changes, account, instrument)));
    }

    private Stream<ObjectNode> changesOf(Changes changes, AccountView account, InstrumentView instrument) {
        ObjectNode json = Json.object().put("instrument_name", instrument.spec.symbol());
        ArrayNode orders = json.putArray("orders");
        ordersOf(changes, account, instrument::equals).map(OrderShape::order).forEach(orders::add);
        ArrayNode trades = json.putArray("trades");
        tradesOf(changes, account, instrument::equals)
                .map(TradeShape::userTrade)
                .forEach(trades::add);
        ArrayNode positions = json.putArray("positions");
        for (PositionView position : changes.positionsOf(account)) {
            if (position.instrument() == instrument) {
                positions.add(AccountShape.position(account, position, mirror.estimatedLogNs()));
            }
        }
        return orders.isEmpty() && trades.isEmpty() && positions.isEmpty() ? Stream.empty() : Stream.of(json);
    }

    /** Time passes with every command. */
    private Topic duties(String channel, AccountView account) {
        return new StateTopic(
                channel, Interval.AGGREGATED, changes -> true, () -> mirror.duties().of(account.accountId).stream()
                        .map(day -> DutyShape.whole(day, account.name))
                        .toList());
    }

    /** One of a currency that nothing settles in tells once that there is no money in it. */
    private static Topic portfolio(String channel, AccountView account, String currency) {
        List<Currency> currencies = new ArrayList<>();
        for (Currency each : Currency.values()) {
            if (currency.equals("any") || each.name().equalsIgnoreCase(currency)) {
                currencies.add(each);
            }
        }
        if (currencies.isEmpty()) {
            List<ObjectNode> nothing = List.of(AccountShape.emptySummary(currency.toUpperCase(Locale.ROOT)));
            return new StateTopic(channel, Interval.MS_100, changes -> false, () -> nothing);
        }
        return new StateTopic(
                channel,
                Interval.MS_100,
                changes -> changes.marks() || changes.accounts().contains(account),
                () -> summaries(account, currencies));
    }

    private static List<? extends JsonNode> summaries(AccountView account, List<Currency> currencies) {
        return currencies.stream()
                .filter(currency -> currencies.size() == 1 || account.has(currency))
                .map(currency -> AccountShape.summary(account, currency))
                .toList();
    }

    /** A named group spans all indices, so it is reported whichever index is asked for. */
    private Topic mmpTriggers(String channel, AccountView account, String index) {
        Predicate<QuoteGroupView> wanted = group -> "any".equals(index)
                || group.name().equalsIgnoreCase(index)
                || mirror.listings().productByCode(group.name()).isEmpty();
        return new StateTopic(channel, Interval.RAW, changes -> true, () -> MmpShape.frozen(account, wanted, mirror)
                .toList());
    }
}
