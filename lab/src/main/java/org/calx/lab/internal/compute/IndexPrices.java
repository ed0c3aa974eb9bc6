package org.calx.lab.internal.compute;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.client.Rpc;
import org.calx.service.method.NoParams;
import tools.jackson.databind.JsonNode;

/** Reads the index values from which the simulated providers price their machines. */
public final class IndexPrices {
    private static final BigDecimal PRICE_WITHOUT_INDEX = new BigDecimal("2.50");

    private IndexPrices() {}

    /**
     * Returns each model's indicative value, or else its last fixing. A model that the venue does not list has a constant.
     *
     * @return empty while a listed model has no fixing yet
     */
    public static Optional<Map<String, BigDecimal>> read(Rpc rpc) {
        List<String> listed = rpc.list("public/get_index_price_names", new NoParams(), String.class);
        Map<String, BigDecimal> prices = new HashMap<>();
        for (String model : List.of(Site.H100, Site.B200)) {
            boolean isListed = listed.stream().anyMatch(model::equalsIgnoreCase);
            Optional<BigDecimal> price = isListed ? latest(rpc, model) : Optional.of(PRICE_WITHOUT_INDEX);
            if (price.isEmpty()) {
                return Optional.empty();
            }
            prices.put(model, price.get());
        }
        return Optional.of(prices);
    }

    private static Optional<BigDecimal> latest(Rpc rpc, String model) {
        JsonNode index = rpc.call("public/get_index_price", Map.of("index_name", model), JsonNode.class);
        return Stream.of("indicative_index_price", "index_price")
                .map(index::path)
                .filter(JsonNode::isNumber)
                .map(JsonNode::decimalValue)
                .findFirst();
    }
}
