package org.calx.gateway.web;

import java.util.Arrays;
import java.util.List;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.Answer;
import org.calx.model.Currency;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * XChange, up to 5.2.1 at least, fails on every order that has {@code time_in_force} or {@code trigger}, Deribit's too, after the order
 * has been placed. Its answers leave both out. It also adds up the orders and positions of every currency, so it is shown
 * no product as a currency: each order would appear twice.
 */
final class XChangeAnswers {
    /** How XChange's HTTP library names itself. */
    private static final String USER_AGENT = "ResCU JDK/";

    private static final List<String> UNREADABLE = List.of("time_in_force", "trigger");

    private XChangeAnswers() {}

    /** The answer itself, unless XChange has asked. */
    static Answer adapt(String userAgent, Answer answer) {
        if (!userAgent.startsWith(USER_AGENT) || answer.isError()) {
            return answer;
        }
        return new Answer(Json.write(strip(Json.parse(answer.text()))), false, answer.then());
    }

    private static boolean isMoney(String code) {
        return Arrays.stream(Currency.values())
                .anyMatch(currency -> currency.name().equals(code));
    }

    private static JsonNode strip(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(UNREADABLE);
        }
        if (node instanceof ArrayNode list) {
            list.removeIf(
                    row -> row.has("coin_type") && !isMoney(row.get("currency").asString()));
        }
        node.forEach(XChangeAnswers::strip);
        return node;
    }
}
