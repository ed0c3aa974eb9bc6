package org.calx.protocols.venue;

import java.util.HashMap;
import java.util.Map;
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

    private final RpcAdapter member;
    private final String currency;

    /** A member gets back only what it has advanced. The venue does not say how much that is, so each rejection halves the next try. */
    private long maxReturnMicros = Long.MAX_VALUE;

    CalxFunding(RpcAdapter member, String currency) {
        this.member = member;
        this.currency = currency;
    }

    /** Advances what is missing, or takes back what is too much. It fails only if an advance does. */
    CompletableFuture<Void> adjust(long accountId, VenueState.Account funds, long wantedMicros) {
        long missingMicros = wantedMicros - funds.equityMicros();
        long toleranceMicros = Math.max(CENT_MICROS, wantedMicros / TOLERANCE);
        long returnMicros = Math.min(Math.min(-missingMicros, funds.availableMicros()), maxReturnMicros);
        if (missingMicros >= toleranceMicros) {
            return transfer(Map.of("destination", accountId), missingMicros)
                    .thenRun(() -> maxReturnMicros = Long.MAX_VALUE);
        }
        if (returnMicros < toleranceMicros) {
            return CompletableFuture.completedFuture(null);
        }
        return member.call("private/get_subaccounts", Map.of())
                .thenCompose(all -> transfer(
                        Map.of(
                                "source",
                                accountId,
                                "destination",
                                all.path(0).path("id").asLong(0)),
                        returnMicros))
                .handle((_, error) -> {
                    maxReturnMicros =
                            error == null || RpcException.of(error).isLost() ? maxReturnMicros : returnMicros / 2;
                    return null;
                });
    }

    private CompletableFuture<JsonNode> transfer(Map<String, Long> accounts, long micros) {
        Map<String, Object> params = new HashMap<>(accounts);
        params.putAll(Map.of(
                "currency", currency, "purpose", "margin", "amount", Micros.decimal(micros - micros % CENT_MICROS)));
        return member.call("private/submit_transfer_between_subaccounts", params);
    }
}
