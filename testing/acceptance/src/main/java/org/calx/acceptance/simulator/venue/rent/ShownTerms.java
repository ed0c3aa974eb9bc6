package org.calx.acceptance.simulator.venue.rent;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** The venue's published rates, and the amounts that customers have named in their calls. */
public final class ShownTerms {
    static final long WHOLE_PERCENT = 100;
    static final long WHOLE_BPS = 10_000;
    private static final int MICRO_DIGITS = 6;

    final long commissionBps;
    private final long feePercent;
    private final Map<String, Set<Long>> namedMicros = new HashMap<>();
    private final Map<Long, Boolean> decisions = new HashMap<>();

    ShownTerms(World world) {
        commissionBps = world.staff()
                .read("public/grid.get_commission", "")
                .get("percent")
                .decimalValue()
                .movePointRight(2)
                .longValueExact();
        feePercent = world.staff()
                .read("public/grid.get_info", "")
                .get("release_fee_percent")
                .asLong();
    }

    /** Returns an amount of the API in micros, rounded up. */
    public static long micros(BigDecimal amount) {
        return amount.setScale(MICRO_DIGITS, RoundingMode.UP).unscaledValue().longValueExact();
    }

    /** The release fee's share of a rent. */
    long minFeeMicros(long rentMicros) {
        return rentMicros * feePercent / WHOLE_PERCENT;
    }

    void beforeCall(String method, JsonNode params) {
        if (Set.of("private/grid.concede", "private/grid.resolve_dispute").contains(method)) {
            decisions.put(params.get("lease_id").asLong(), params.path("upheld").asBoolean(true));
        }
        Stream.of("amount", "price", "max_gb")
                .map(params::path)
                .filter(JsonNode::isNumber)
                .forEach(named -> namedMicros
                        .computeIfAbsent(method, _ -> new HashSet<>())
                        .add(micros(named.decimalValue())));
    }

    /** Whether a call of one of the compute market's methods has had this amount or price. */
    boolean wasNamed(long micros, String... methods) {
        return Stream.of(methods).anyMatch(method -> namedMicros
                .getOrDefault("private/grid." + method, Set.of())
                .contains(micros));
    }

    /** Whether the latest answer to a lease's dispute was for its buyer. */
    boolean isUpheld(long leaseId) {
        return decisions.getOrDefault(leaseId, false);
    }
}
