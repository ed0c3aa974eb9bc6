package org.calx.gateway.rpc;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent.AccountAssigned;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.ObligationShape;
import org.calx.margin.internal.Guarantee;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.TransferPurpose;
import org.calx.view.Listings;
import org.calx.view.Obligations;
import org.calx.view.ProductView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What accounts do at the clearing house: transfers, give-ups, exercise, backstops and deliveries. */
final class ObligationMethods {
    private static final String AMOUNT = "amount";
    private static final long MICROS_PER_BPS = 100;

    private final RpcContext context;
    private final OrderCommands commands;

    ObligationMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/get_subaccounts", call -> list(call, this::subaccounts))
                .bind("private/submit_transfer_between_subaccounts", this::transfer)
                .bind("private/calx.give_up", this::giveUp)
                .bind("private/calx.take_up", this::takeUp)
                .bind(
                        "private/calx.get_give_ups",
                        call -> list(call, id -> obligations().giveUps(id).stream()
                                .map(offer -> ObligationShape.giveUp(offer, listings()))));
        methods.bind("private/calx.set_allowance", this::setAllowance)
                .bind(
                        "private/calx.get_holds",
                        call -> list(
                                call, id -> obligations().holds(id).stream().map(ObligationShape::hold)));
        methods.bind("private/calx.set_guarantee", this::setGuarantee)
                .bind(
                        "private/calx.get_guarantees",
                        call -> list(call, id -> context.mirror().accounts().get(id).cover().guarantees().stream()
                                .map(ObligationMethods::guarantee)));
        registerPositions(methods);
    }

    private void registerPositions(MethodRegistry methods) {
        methods.bind("private/calx.exercise", this::exercise)
                .bind("private/calx.instruct_exercise", this::instruct)
                .bind(
                        "private/calx.get_exercise_instructions",
                        call -> list(call, id -> obligations().instructions(id).stream()
                                .map(given -> ObligationShape.instruction(given, listings()))))
                .bind("private/calx.set_backstop", this::setBackstop)
                .bind(
                        "private/calx.get_backstops",
                        call -> list(call, id -> obligations().backstops(id).stream()
                                .map(offer -> ObligationShape.backstop(offer, listings()))))
                .bind("private/calx.get_deliveries", call -> list(call, this::deliveries));
    }

    private Stream<ObjectNode> subaccounts(int accountId) {
        Map<Integer, AccountAssigned> assigned = obligations().assignments();
        Stream<Integer> others =
                assigned.keySet().stream().filter(id -> assigned.get(id).memberAccountId() == accountId);
        return Stream.concat(Stream.of(accountId), others)
                .map(id ->
                        ObligationShape.subaccount(context.mirror().accounts().get(id), assigned.get(id)));
    }

    private Stream<ObjectNode> deliveries(int accountId) {
        return obligations().deliveries().values().stream()
                .filter(delivery -> delivery.buyerAccountId() == accountId || delivery.sellerAccountId() == accountId)
                .map(delivery -> ObligationShape.delivery(delivery, listings()));
    }

    private CompletionStage<JsonNode> transfer(Call call) {
        Params params = call.params();
        int accountId = call.identity().accountId();
        Currency currency = AccountMethods.settlement(params.text("currency"), context);
        long micros = PaymentMethods.amountMicros(params);
        int fromId = params.has("source") ? count(params, "source") : accountId;
        int toId = count(params, "destination");
        String word = params.optionalText("purpose").orElse("other");
        TransferPurpose purpose = Arrays.stream(TransferPurpose.values())
                .filter(known -> known.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> RpcException.invalid("purpose", "must be fees, margin, settlement or other"));
        return send(call, client -> client.transferCash(accountId, fromId, toId, micros, currency, purpose))
                .thenApply(outcome -> Json.object()
                        .put("currency", currency.name())
                        .put(AMOUNT, Json.micros(micros))
                        .put("type", "subaccount")
                        .put("state", "confirmed"));
    }

    private CompletionStage<JsonNode> giveUp(Call call) {
        int instrumentId = instrumentId(call);
        long lots = OrderNumbers.lots(call.params());
        int takerId = count(call.params(), "destination");
        return send(call, client -> client.giveUp(call.identity().accountId(), instrumentId, lots, takerId))
                .thenApply(outcome -> Json.object().put("give_up_id", outcome.reference()));
    }

    private CompletionStage<JsonNode> takeUp(Call call) {
        long giveUpId = call.params().whole("give_up_id");
        boolean accepted = call.params().flag("accepted", true);
        return ok(call, client -> client.takeUp(call.identity().accountId(), giveUpId, accepted));
    }

    private CompletionStage<JsonNode> exercise(Call call) {
        int instrumentId = instrumentId(call);
        long lots = OrderNumbers.lots(call.params());
        return ok(call, client -> client.exerciseOption(call.identity().accountId(), instrumentId, lots));
    }

    private CompletionStage<JsonNode> instruct(Call call) {
        int instrumentId = instrumentId(call);
        long lots = call.params().has(AMOUNT) ? count(call.params(), AMOUNT) : -1;
        return ok(call, client -> client.instructExercise(call.identity().accountId(), instrumentId, lots));
    }

    private CompletionStage<JsonNode> setBackstop(Call call) {
        ProductView product = listings()
                .productByCode(call.params().text("product"))
                .orElseThrow(() -> RpcException.invalid("product", "is no product of this venue"));
        long lots = count(call.params(), AMOUNT);
        long micros = call.params().micros("discount");
        if (micros < 0 || micros > Currency.MICROS || micros % MICROS_PER_BPS != 0) {
            throw RpcException.invalid("discount", "must be from 0 to 1, with at most four decimals");
        }
        return ok(
                call,
                client -> client.setBackstop(
                        call.identity().accountId(), product.spec.productId(), lots, (int) (micros / MICROS_PER_BPS)));
    }

    private CompletionStage<JsonNode> setAllowance(Call call) {
        int agentId = count(call.params(), "agent_id");
        Currency currency = AccountMethods.settlement(call.params().text("currency"), context);
        long micros = call.params().micros(AMOUNT);
        int accountId = call.identity().accountId();
        Supplier<CompletionStage<JsonNode>> send = () -> ok(
                call, ProtocolVersion.OPEN_VENUE, client -> client.setAllowance(accountId, agentId, micros, currency));
        if (call.identity().mayTrade()) {
            return send.get();
        }
        // A lower allowance would stop colleagues' renewals and the account's instalments.
        return context.loop()
                .ask(() -> context.mirror().obligations().holds(accountId).stream()
                        .anyMatch(hold -> hold.agentSenderId() == agentId
                                && hold.currency() == currency
                                && hold.allowanceMicros() > micros))
                .thenComposeAsync(
                        isLower -> {
                            if (isLower) {
                                throw RpcException.ofParam(
                                        ErrorCode.FORBIDDEN,
                                        AMOUNT,
                                        "is below the allowance; the scope rent only raises it");
                            }
                            return send.get();
                        },
                        Thread::startVirtualThread);
    }

    private CompletionStage<JsonNode> setGuarantee(Call call) {
        int guarantorId = call.identity().accountId();
        int accountId = count(call.params(), "beneficiary");
        Currency currency = AccountMethods.settlement(call.params().text("currency"), context);
        long micros = call.params().micros(AMOUNT);
        if (accountId == guarantorId) {
            throw RpcException.invalid("beneficiary", "must be another account");
        }
        if (micros != 0 && micros < Guarantee.MIN_MICROS) {
            throw RpcException.invalid(AMOUNT, "must be at least 100, or 0 to end the guarantee");
        }
        return ok(
                call,
                ProtocolVersion.KEPT_PROMISES,
                client -> client.giveGuarantee(guarantorId, accountId, currency, micros));
    }

    private static ObjectNode guarantee(Guarantee guarantee) {
        return Json.object()
                .put("kind", guarantee.kind())
                .put("guarantor", guarantee.guarantorId())
                .put("beneficiary", guarantee.accountId())
                .put("currency", guarantee.currency().name())
                .put(AMOUNT, Json.micros(guarantee.amountMicros()));
    }

    private int instrumentId(Call call) {
        return call.params().instrument(listings()).spec.instrumentId();
    }

    private static int count(Params params, String name) {
        long number = params.whole(name);
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw RpcException.invalid(name, "must be from 0 to " + Integer.MAX_VALUE);
        }
        return (int) number;
    }

    private CompletionStage<JsonNode> ok(
            Call call, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return ok(call, ProtocolVersion.MEMBERS_AND_DELIVERY, command);
    }

    private CompletionStage<JsonNode> ok(
            Call call, ProtocolVersion since, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return send(call, since, command).thenApply(outcome -> Json.text("ok"));
    }

    private CompletionStage<CommandOutcome> send(
            Call call, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return send(call, ProtocolVersion.MEMBERS_AND_DELIVERY, command);
    }

    private CompletionStage<CommandOutcome> send(
            Call call, ProtocolVersion since, Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return commands.sendSince(
                        since,
                        "this venue's clearing house does not do that yet",
                        () -> commands.sendOnce(call, command))
                .thenApply(outcome -> {
                    commands.accepted(outcome);
                    return outcome;
                });
    }

    private CompletionStage<ArrayNode> list(Call call, Function<Integer, Stream<ObjectNode>> rowsOfAccount) {
        return context.readAccount(call.identity(), account -> Json.array()
                .addAll(rowsOfAccount.apply(account.accountId).toList()));
    }

    private Obligations obligations() {
        return context.mirror().obligations();
    }

    private Listings listings() {
        return context.mirror().listings();
    }
}
