package org.calx.gateway.rpc;

import io.micrometer.core.instrument.Tags;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import org.calx.app.ops.Metrics;

/** How long the gateway takes to answer, and with which errors. */
final class RequestMetrics {
    private final Metrics metrics;
    private final Map<Method.Weight, LongConsumer> durations = new EnumMap<>(Method.Weight.class);

    RequestMetrics(Metrics metrics) {
        this.metrics = metrics;
        for (Method.Weight weight : Method.Weight.values()) {
            Tags tags = Tags.of("kind", weight.name().toLowerCase(Locale.ROOT));
            durations.put(
                    weight, metrics.histogram("calx.gateway.request", "From a parsed request to its answer", tags));
        }
    }

    void answered(Method.Weight weight, long durationNs) {
        durations.get(weight).accept(durationNs);
    }

    void failed(RpcException error) {
        metrics.count("calx.gateway.errors", "Calls answered with an error", Tags.of("error", error.symbol()));
    }
}
