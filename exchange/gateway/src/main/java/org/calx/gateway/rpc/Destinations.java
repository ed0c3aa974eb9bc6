package org.calx.gateway.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import org.calx.service.method.Access;
import org.calx.service.method.Wire;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps bank accounts out of the log. At a venue with the identity service, that service decides where a withdrawal may go and gives the
 * opaque id to log. While it is down, no withdrawal can be requested.
 */
final class Destinations {
    private static final String CHECK = "private/identity.check_destination";
    private static final String LIST = "private/identity.get_bank_accounts";
    private static final String ADDRESS = "address";

    private final MethodRegistry methods;

    Destinations(MethodRegistry methods) {
        this.methods = methods;
    }

    /** What to log in place of the address. */
    CompletionStage<String> toLog(Call call, String address) {
        return methods.serviceOf(CHECK)
                .map(link -> link.call(new Wire.Call(
                                CHECK,
                                call.caller(Access.WITHDRAW),
                                Json.object().put(ADDRESS, address)))
                        .thenApply(account -> account.get("id").asString()))
                .orElseGet(() -> CompletableFuture.completedFuture(address));
    }

    /** Puts the addresses back into an answer's withdrawals. If the service is down the ids stay, so that a withdrawal can still be cancelled. */
    <T extends JsonNode> CompletionStage<T> restore(Call call, T answer) {
        return methods.serviceOf(LIST)
                .map(link -> link.call(new Wire.Call(LIST, call.caller(Access.READ), Json.object()))
                        .handle((accounts, failure) -> failure == null ? replace(answer, accounts) : answer))
                .orElseGet(() -> CompletableFuture.completedFuture(answer));
    }

    private static <T extends JsonNode> T replace(T answer, JsonNode accounts) {
        Map<String, String> addresses = new HashMap<>();
        accounts.forEach(account ->
                addresses.put(account.get("id").asString(), account.get(ADDRESS).asString()));
        for (JsonNode withdrawal : answer.findParents(ADDRESS)) {
            String logged = withdrawal.get(ADDRESS).asString();
            ((ObjectNode) withdrawal).put(ADDRESS, addresses.getOrDefault(logged, logged));
        }
        return answer;
    }
}
