package org.calx.broker.client;

import java.util.Map;
import org.calx.model.Side;

/**
 * A client's order.
 *
 * @param clientOrderId 1 to 64 printable ASCII characters, unique for the client
 * @param limitPriceMicros 0 for a market order, which the broker limits to the client's price band; {@link Long#MIN_VALUE} for a
 *     spread's price of zero
 * @param strategy a name from {@code calx broker strategies}, or empty for {@code sweep}
 * @param parameters the strategy's, as text
 */
public record OrderRequest(
        String clientOrderId,
        String instrument,
        Side side,
        long lots,
        long limitPriceMicros,
        String strategy,
        Map<String, String> parameters) {}
