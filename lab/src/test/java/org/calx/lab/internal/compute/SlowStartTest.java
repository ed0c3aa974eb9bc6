package org.calx.lab.internal.compute;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.Test;

class SlowStartTest {
    @Test
    void providersWaitForTheFirstFixing() {
        assertThat(pricesAt("{\"index_price\": null}")).isEmpty();
        assertThat(pricesAt("{\"index_price\": 3}").orElseThrow().get("H100")).isEqualByComparingTo("3");
    }

    @Test
    void aFailedTaskIsRepeatedAtTheNextTickAndStopsNoOther() {
        List<String> runs = new ArrayList<>();
        try (Routine routine = new Routine("test")) {
            routine.every(10, () -> {
                runs.add("rare");
                if (runs.size() == 1) {
                    throw new RpcException(RpcException.NO_ANSWER, "the service is starting");
                }
            });
            routine.every(1, () -> runs.add("often"));
            LongStream.range(0, 3).forEach(routine::runDueTasks);
        }
        assertThat(runs).containsExactly("rare", "often", "rare", "often", "often");
    }

    private static Optional<Map<String, BigDecimal>> pricesAt(String answer) {
        return IndexPrices.read((method, _) ->
                ApiJson.MAPPER.readTree("public/get_index_price_names".equals(method) ? "[\"H100\"]" : answer));
    }
}
