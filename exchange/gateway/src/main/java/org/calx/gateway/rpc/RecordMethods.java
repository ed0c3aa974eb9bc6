package org.calx.gateway.rpc;

import java.util.Iterator;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.Continuation.Rows;
import org.calx.gateway.shape.Prices;
import org.calx.gateway.shape.TransactionShape;
import org.calx.view.InstrumentView;
import org.calx.view.SettlementView;
import org.calx.view.Transaction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What has moved accounts' money, and settlements. */
final class RecordMethods {
    static final int DEFAULT_TRANSACTIONS = 100;
    static final int DEFAULT_SETTLEMENTS = 20;
    private static final Set<String> TYPES = Set.of("settlement", "delivery", "bankruptcy");

    private final RpcContext context;

    RecordMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("private/get_transaction_log", this::transactions)
                .bind(
                        "private/get_settlement_history_by_currency",
                        call -> paid(call, Selection.byCurrencyAndKind(call.params())))
                .bind(
                        "private/get_settlement_history_by_instrument",
                        call -> paid(call, Selection.byName(call.params(), context.listings())))
                .bind(
                        "public/get_last_settlements_by_currency",
                        call -> settlements(
                                call,
                                Selection.byCurrencyAndKind(call.params()),
                                context.listings()::settlementsNewestFirst))
                .bind("public/get_last_settlements_by_instrument", call -> {
                    InstrumentView instrument = call.params().instrument(context.listings());
                    return settlements(call, any -> true, instrument::settlementsNewestFirst);
                });
    }

    private CompletionStage<ObjectNode> transactions(Call call) {
        Params params = call.params();
        Continuation part = Continuation.of(params, DEFAULT_TRANSACTIONS);
        long fromMs = params.optionalWhole("start_timestamp").orElse(Long.MIN_VALUE);
        long toMs = params.optionalWhole("end_timestamp").orElse(Long.MAX_VALUE);
        Predicate<Transaction> wanted = TransactionQuery.byCurrency(
                        params.optionalText("currency").orElse("any"))
                .and(TransactionQuery.byWord(params.optionalText("query").orElse("")))
                .and(transaction -> {
                    long ms = Prices.ms(transaction.timestampNs);
                    return ms >= fromMs && ms <= toMs;
                });
        return context.readAccount(call.identity(), account -> {
            Rows<Transaction> rows =
                    part.of(account.transactionsNewestFirst(), wanted, transaction -> transaction.eventSequence);
            ObjectNode json = Json.object();
            ArrayNode logs = json.putArray("logs");
            rows.rows().forEach(row -> logs.add(TransactionShape.transaction(row)));
            return json.put("continuation", rows.next());
        });
    }

    private CompletionStage<ObjectNode> paid(Call call, Predicate<InstrumentView> instruments) {
        Continuation part = Continuation.of(call.params(), DEFAULT_SETTLEMENTS);
        Predicate<SettlementView> wanted = wanted(call.params(), instruments);
        return context.readAccount(call.identity(), account -> {
            Rows<Transaction> rows = part.of(
                    account.settlementsNewestFirst(),
                    transaction -> wanted.test(transaction.settlement()),
                    transaction -> transaction.eventSequence);
            ArrayNode list = Json.array();
            rows.rows().forEach(row -> list.add(TransactionShape.settlement(row)));
            return answer(list, rows.next());
        });
    }

    private CompletionStage<ObjectNode> settlements(
            Call call, Predicate<InstrumentView> instruments, Supplier<Iterator<SettlementView>> newestFirst) {
        Continuation part = Continuation.of(call.params(), DEFAULT_SETTLEMENTS);
        Predicate<SettlementView> wanted = wanted(call.params(), instruments);
        return context.read(() -> {
            Rows<SettlementView> rows = part.of(newestFirst.get(), wanted, SettlementView::eventSequence);
            ArrayNode list = Json.array();
            rows.rows().forEach(row -> list.add(TransactionShape.settlement(row)));
            return answer(list, rows.next());
        });
    }

    /** The type of settlement asked for, empty for all. */
    static String type(Params params) {
        String type = params.optionalText("type").orElse("").toLowerCase(Locale.ROOT);
        if (!type.isEmpty() && !TYPES.contains(type)) {
            throw RpcException.invalid("type", "must be settlement, delivery or bankruptcy");
        }
        return type;
    }

    private static Predicate<SettlementView> wanted(Params params, Predicate<InstrumentView> instruments) {
        String type = type(params);
        long toMs = params.optionalWhole("search_start_timestamp").orElse(Long.MAX_VALUE);
        return settlement -> instruments.test(settlement.instrument())
                && (type.isEmpty() || type.equals(TransactionShape.type(settlement)))
                && Prices.ms(settlement.timestampNs()) <= toMs;
    }

    private static ObjectNode answer(ArrayNode settlements, Long next) {
        ObjectNode json = Json.object();
        json.set("settlements", settlements);
        return json.put("continuation", next == null ? Continuation.NONE : next.toString());
    }
}
