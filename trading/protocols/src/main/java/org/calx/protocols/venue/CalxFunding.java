package org.calx.protocols.venue;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.calx.broker.venue.VenueState;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.rpc.RpcException;
import tools.jackson.databind.JsonNode;

/**
 * Moves money between the broker's account and a client's own. Each transfer is worked out from the venue's latest figures, so one whose
 * answer is lost is not repeated.
 */
final class CalxFunding {
    private static final long CENT_MICROS = 10_000;

    /** A difference of less than one part in so many is left alone, so that marks and commissions cause no transfers. */
    private static final int TOLERANCE = 100;
    /** The errors of a client's key without the scope {@code withdraw}, and of a venue before protocol version 15. */
    private static final Set<Integer> NOT_ALLOWED = Set.of(13_021, 20_181);

    private final RpcAdapter member;
    private final RpcAdapter client;
    private final String currency;

    /** A member gets back only what it has advanced. The venue does not say how much that is, so each rejection halves the next try. */
    private long maxReturnMicros = Long.MAX_VALUE;

    CalxFunding(RpcAdapter member, RpcAdapter client, String currency) {
        this.client = client;
        this.member = member;
        this.currency = currency;
    }

    /** Advances what is missing, or takes back what is too much. It fails only if an advance does. */
    CompletableFuture<Void> adjust(long accountId, VenueState.Account funds, long wantedMicros) {
        long missingMicros = wantedMicros - funds.equityMicros();
        long toleranceMicros = Math.max(CENT_MICROS, wantedMicros / TOLERANCE);
        long returnMicros = Math.min(-missingMicros, funds.availableMicros());
        if (missingMicros >= toleranceMicros) {
            return transfer(member, Map.of("destination", accountId), missingMicros)
                    .thenRun(() -> maxReturnMicros = Long.MAX_VALUE);
        }
        if (returnMicros < toleranceMicros) {
            return CompletableFuture.completedFuture(null);
        }
        return member.call("private/get_subaccounts", Map.of())
                .thenApply(all -> Map.of(
                        "source",
                        accountId,
                        "destination",
                        all.path(0).path("id").asLong(0)))
                .thenCompose(accounts -> transfer(client, accounts, returnMicros)
                        .exceptionallyCompose(error ->
                                NOT_ALLOWED.contains(RpcException.of(error).code())
                                        ? recallAdvance(accounts, Math.min(returnMicros, maxReturnMicros))
                                        : CompletableFuture.failedFuture(error)))
                .handle((_, _) -> null);
    }

    private CompletableFuture<JsonNode> recallAdvance(Map<String, Long> accounts, long micros) {
        return micros < CENT_MICROS
                ? CompletableFuture.completedFuture(null)
                : transfer(member, accounts, micros)
                        .whenComplete((_, error) -> maxReturnMicros =
                                error == null || RpcException.of(error).isLost() ? maxReturnMicros : micros / 2);
    }

    private CompletableFuture<JsonNode> transfer(RpcAdapter sender, Map<String, Long> accounts, long micros) {
        Map<String, Object> params = new HashMap<>(accounts);
        params.putAll(Map.of(
                "currency",
                currency,
                "purpose",
                sender == client ? "settlement" : "margin",
                "amount",
                Micros.decimal(micros - micros % CENT_MICROS)));
        return sender.call("private/submit_transfer_between_subaccounts", params);
    }
}
