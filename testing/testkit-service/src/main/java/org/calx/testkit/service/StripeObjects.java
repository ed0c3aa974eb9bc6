package org.calx.testkit.service;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.calx.api.internal.env.Environment;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of {@link StripeStandIn}, with Stripe's field names and rules. Its owner synchronises all calls. */
final class StripeObjects {
    private static final int BAD_REQUEST = 400;
    private static final int PAYMENT_REQUIRED = 402;
    private static final int NOT_FOUND = 404;
    private static final long FEE_PER_MILLE = 29;
    private static final long FIXED_FEE = 30;
    private static final long DISPUTE_FEE = 1_500;
    private static final String PRICE = "line_items[0][price_data]";

    /** Makes ids unique among stand-ins. */
    private final String prefix = Long.toHexString(Environment.nanoTime());

    private final Map<String, ObjectNode> objects = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> sessionForms = new LinkedHashMap<>();
    private final InstantSource clock;
    private final Consumer<ObjectNode> onEvent;

    /** What the bank answers to charges of a saved card; null if it pays. */
    String declineCode;

    /** Of the card that pays next; null for a new card each time. */
    String fingerprint;

    /** An answer with an error. */
    static final class Rejection extends RuntimeException {
        private static final long serialVersionUID = 1;

        final int status;
        final transient ObjectNode error = ApiJson.MAPPER.createObjectNode();

        Rejection(int status, String code) {
            super(code);
            this.status = status;
            error.put("type", status == PAYMENT_REQUIRED ? "card_error" : "invalid_request_error")
                    .put("code", code)
                    .put("message", code);
        }
    }

    StripeObjects(InstantSource clock, Consumer<ObjectNode> onEvent) {
        this.clock = clock;
        this.onEvent = onEvent;
    }

    ObjectNode get(String id) {
        if (!objects.containsKey(id)) {
            throw new Rejection(NOT_FOUND, "resource_missing");
        }
        return objects.get(id);
    }

    /** Newest first. */
    List<ObjectNode> all(String type, Predicate<ObjectNode> filter) {
        return new ArrayList<>(objects.values())
                .reversed().stream()
                        .filter(object -> type.equals(object.path("object").asString()))
                        .filter(filter)
                        .toList();
    }

    List<ObjectNode> ofIntent(String type, String intentId) {
        return all(type, object -> object.path("payment_intent").asString("").equals(intentId));
    }

    private ObjectNode add(String type, String idPrefix) {
        String id = idPrefix + "_" + prefix + objects.size();
        ObjectNode object = ApiJson.MAPPER
                .createObjectNode()
                .put("id", id)
                .put("object", type)
                .put("created", clock.instant().getEpochSecond());
        objects.put(id, object);
        return object;
    }

    void emit(String type, ObjectNode object) {
        ObjectNode event = add("event", "evt").put("type", type).put("api_version", "2020-08-27");
        event.putObject("data").set("object", object.deepCopy());
        onEvent.accept(event);
    }

    ObjectNode createSession(Map<String, String> form, String baseUrl) {
        ObjectNode session = add("checkout.session", "cs_test")
                .put("status", "open")
                .put("payment_status", "unpaid")
                .put("amount_total", amount(form, PRICE + "[unit_amount]") * amount(form, "line_items[0][quantity]"))
                .put("currency", required(form, PRICE + "[currency]"))
                .put("success_url", required(form, "success_url"))
                .put("expires_at", amount(form, "expires_at"))
                .putNull("payment_intent");
        sessionForms.put(id(session), form);
        return session.put("url", baseUrl + "/pay/" + id(session));
    }

    /** A session as it is now. */
    ObjectNode session(String id) {
        ObjectNode session = get(id);
        if (is(session, "open")
                && session.path("expires_at").asLong() <= clock.instant().getEpochSecond()) {
            session.put("status", "expired").putNull("url");
        }
        return session;
    }

    ObjectNode paySession(String id) {
        ObjectNode session = session(id);
        if (!is(session, "open")) {
            throw new Rejection(BAD_REQUEST, "checkout_session_not_open");
        }
        Map<String, String> form = sessionForms.get(id);
        ObjectNode intent = add("payment_intent", "pi")
                .put("amount", session.path("amount_total").asLong())
                .put("currency", session.path("currency").asString());
        copyMetadata(form, "payment_intent_data[metadata]", intent);
        String customerId = "always".equals(form.get("customer_creation")) ? id(add("customer", "cus")) : null;
        boolean isSaved = "off_session".equals(form.get("payment_intent_data[setup_future_usage]"));
        ObjectNode method = add("payment_method", "pm").put("customer", isSaved ? customerId : null);
        succeed(intent.put("customer", customerId).put("payment_method", id(method)));
        session.put("status", "complete")
                .put("payment_status", "paid")
                .put("payment_intent", id(intent))
                .putNull("url");
        emit("checkout.session.completed", session);
        return session;
    }

    ObjectNode createIntent(Map<String, String> form) {
        String customerId = required(form, "customer");
        if (!get(required(form, "payment_method")).path("customer").asString("").equals(customerId)) {
            throw new Rejection(BAD_REQUEST, "payment_method_unexpected_state");
        }
        ObjectNode intent = add("payment_intent", "pi")
                .put("status", "requires_confirmation")
                .put("amount", amount(form, "amount"))
                .put("amount_received", 0)
                .put("currency", required(form, "currency"))
                .put("customer", customerId)
                .put("payment_method", form.get("payment_method"));
        copyMetadata(form, "metadata", intent);
        return intent;
    }

    ObjectNode confirm(String id) {
        ObjectNode intent = get(id);
        if (!is(intent, "requires_confirmation")) {
            throw new Rejection(BAD_REQUEST, "payment_intent_unexpected_state");
        }
        if (declineCode == null) {
            return succeed(intent);
        }
        boolean needsPayer = "authentication_required".equals(declineCode);
        Rejection decline = new Rejection(PAYMENT_REQUIRED, needsPayer ? declineCode : "card_declined");
        decline.error.put("decline_code", declineCode);
        intent.put("status", "requires_payment_method")
                .putNull("payment_method")
                .set("last_payment_error", decline.error);
        emit("payment_intent.payment_failed", intent);
        throw decline;
    }

    private ObjectNode succeed(ObjectNode intent) {
        ObjectNode charge = add("charge", "ch").put("payment_intent", id(intent));
        long amount = intent.path("amount").asLong();
        charge.put(
                "balance_transaction",
                id(balanceEntry(intent, amount, (amount * FEE_PER_MILLE + 500) / 1_000 + FIXED_FEE)));
        charge.putObject("payment_method_details")
                .put("type", "card")
                .putObject("card")
                .put("brand", "visa")
                .put("last4", "4242")
                .put("fingerprint", fingerprint == null ? id(charge) : fingerprint);
        intent.put("status", "succeeded")
                .put("amount_received", intent.path("amount").asLong())
                .put("latest_charge", id(charge));
        emit("payment_intent.succeeded", intent);
        return intent;
    }

    ObjectNode createRefund(Map<String, String> form) {
        ObjectNode intent = get(required(form, "payment_intent"));
        if (ofIntent("dispute", id(intent)).stream().anyMatch(StripeObjects::hasTaken)) {
            throw new Rejection(BAD_REQUEST, "charge_disputed");
        }
        long amount = amount(form, "amount");
        if (amount > intent.path("amount_received").asLong() - refunded(id(intent))) {
            throw new Rejection(BAD_REQUEST, "amount_too_large");
        }
        ObjectNode refund = add("refund", "re")
                .put("payment_intent", id(intent))
                .put("amount", amount)
                .put("currency", intent.path("currency").asString())
                .put("status", "succeeded");
        copyMetadata(form, "metadata", refund);
        emit("refund.created", refund);
        return refund;
    }

    long refunded(String intentId) {
        return ofIntent("refund", intentId).stream()
                .filter(refund -> !is(refund, "failed"))
                .mapToLong(refund -> refund.path("amount").asLong())
                .sum();
    }

    void dispute(String intentId, long amount, String status) {
        List<ObjectNode> earlier = ofIntent("dispute", intentId);
        ObjectNode dispute = earlier.isEmpty() ? add("dispute", "du") : earlier.getFirst();
        dispute.put("payment_intent", intentId)
                .put("amount", amount)
                .put("currency", get(intentId).path("currency").asString())
                .put("status", status);
        ArrayNode entries = dispute.withArrayProperty("balance_transactions");
        if (entries.isEmpty() && hasTaken(dispute)) {
            entries.add(balanceEntry(dispute, -amount, DISPUTE_FEE));
        } else if (entries.size() == 1 && is(dispute, "won")) {
            entries.add(balanceEntry(dispute, amount, 0));
        }
        boolean isClosed = Set.of("won", "lost", "warning_closed").contains(status);
        emit("charge.dispute." + (earlier.isEmpty() ? "created" : isClosed ? "closed" : "updated"), dispute);
    }

    private ObjectNode balanceEntry(ObjectNode source, long amount, long fee) {
        return add("balance_transaction", "txn")
                .put("amount", amount)
                .put("fee", fee)
                .put("currency", source.path("currency").asString());
    }

    void warnOfFraud(String intentId) {
        emit(
                "radar.early_fraud_warning.created",
                add("radar.early_fraud_warning", "issfr")
                        .put("payment_intent", intentId)
                        .put("charge", get(intentId).path("latest_charge").asString())
                        .put("fraud_type", "made_with_stolen_card")
                        .put("actionable", true));
    }

    ObjectNode detach(String id) {
        if (get(id).path("customer").isNull()) {
            throw new Rejection(BAD_REQUEST, "payment_method_unexpected_state");
        }
        return get(id).putNull("customer");
    }

    private static boolean hasTaken(ObjectNode dispute) {
        return is(dispute, "needs_response") || is(dispute, "under_review") || is(dispute, "lost");
    }

    static boolean is(ObjectNode object, String status) {
        return status.equals(object.path("status").asString());
    }

    static String id(ObjectNode object) {
        return object.path("id").asString();
    }

    private static void copyMetadata(Map<String, String> form, String prefix, ObjectNode object) {
        ObjectNode metadata = object.putObject("metadata");
        form.forEach((key, value) -> {
            if (key.startsWith(prefix + "[")) {
                metadata.put(key.substring(prefix.length() + 1, key.length() - 1), value);
            }
        });
    }

    private static String required(Map<String, String> form, String key) {
        if (!form.containsKey(key)) {
            throw new Rejection(BAD_REQUEST, "parameter_missing");
        }
        return form.get(key);
    }

    private static long amount(Map<String, String> form, String key) {
        if (!required(form, key).matches("[1-9]\\d{0,11}")) {
            throw new Rejection(BAD_REQUEST, "parameter_invalid_integer");
        }
        return Long.parseLong(form.get(key));
    }
}
