package org.calx.gateway.channel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.gateway.json.Json;
import org.calx.service.method.ChannelDeclaration;
import org.calx.view.Changes;
import tools.jackson.databind.JsonNode;

/** The channels of services, and the channel that says which services are available. Used on the exchange loop's thread alone. */
public final class ServiceTopics {
    static final String STATUS_CHANNEL = "calx.services";

    /** Only grows: a channel must not vanish between a subscription and its start. */
    private final Map<String, ChannelDeclaration> declared = new HashMap<>();

    private JsonNode status = Json.array();

    ServiceTopics() {}

    /** Lets clients subscribe to these channels. */
    public void declare(List<ChannelDeclaration> channels) {
        channels.forEach(channel -> declared.put(channel.name(), channel));
    }

    void setStatus(JsonNode newStatus) {
        status = newStatus;
    }

    /** The topic of a channel; empty if there is no such channel. */
    Optional<Topic> make(String channel) {
        if (STATUS_CHANNEL.equals(channel)) {
            return Optional.of(new Relayed(channel, () -> List.of(status)));
        }
        return declared.values().stream()
                .filter(declaration -> declaration.matches(channel))
                .findAny()
                .map(declaration -> new Relayed(channel, List::of));
    }

    /** A topic whose messages come through {@link Topic#send}, not from the exchange. */
    static final class Relayed extends Topic {
        private final Supplier<List<JsonNode>> first;

        Relayed(String channel, Supplier<List<JsonNode>> first) {
            super(channel, Interval.RAW);
            this.first = first;
        }

        @Override
        boolean accept(Changes changes) {
            return false;
        }

        @Override
        List<JsonNode> drain() {
            return List.of();
        }

        @Override
        List<JsonNode> first() {
            return first.get();
        }
    }
}
