package org.calx.protocols.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.broker.client.ClientPort;
import org.calx.broker.client.ClientProtocol;
import org.calx.broker.client.Execution;
import org.calx.kafka.TopicSettings;
import org.calx.kafka.TopicWriter;

/** The protocol {@code kafka}: every execution exactly once, keyed by client. */
public final class KafkaExecutions implements ClientProtocol {
    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public Set<String> configKeys() {
        return TopicSettings.KEYS;
    }

    @Override
    public AutoCloseable start(
            ClientPort broker, ConfigFile config, String section, Path folder, Map<String, HostPort> addresses) {
        TopicSettings settings = TopicSettings.read(config, section + ".", "calx.broker.executions");
        return new Worker("the copy to " + settings, () -> {
            try (TopicWriter writer = new TopicWriter(settings);
                    Follower<Execution> feed = Follower.executions(broker, ClientPort.ALL_CLIENTS, writer.cursor())) {
                while (true) {
                    List<TopicWriter.Entry> entries = feed.take().stream()
                            .map(each -> new TopicWriter.Entry(
                                    each.sequence(),
                                    null,
                                    each.order().client(),
                                    Views.execution(each).toString()))
                            .toList();
                    if (!entries.isEmpty()) {
                        writer.write(entries);
                    }
                }
            }
        });
    }
}
