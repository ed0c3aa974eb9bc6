package org.calx.kafka;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;

/**
 * Where a stream goes.
 *
 * @param client properties of the Kafka clients, with the servers and any credentials
 */
public record TopicSettings(String topic, Map<String, Object> client) {
    /** The keys of its section. */
    public static final Set<String> KEYS = Set.of("servers", "topic", "properties");

    private static final List<HostPort> DEFAULT_SERVERS = List.of(new HostPort("127.0.0.1", 9092));

    /** @param prefix empty, or a section's path and a dot @throws UserError if a key is wrong */
    public static TopicSettings read(ConfigFile config, String prefix, String defaultTopic) {
        String topic = config.text(prefix + "topic", defaultTopic);
        if (!topic.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,199}")) {
            throw config.wrong(prefix + "topic", "must be up to 200 letters, digits, dots, dashes and underscores");
        }
        List<HostPort> servers =
                config.has(prefix + "servers") ? config.addresses(prefix + "servers") : DEFAULT_SERVERS;
        if (servers.isEmpty()) {
            throw config.wrong(prefix + "servers", "must list at least one Kafka broker, such as [\"127.0.0.1:9092\"]");
        }
        Properties properties = new Properties();
        config.optionalPath(prefix + "properties").ifPresent(file -> {
            try (Reader text = Files.newBufferedReader(file)) {
                properties.load(text);
            } catch (IOException | IllegalArgumentException e) {
                throw config.wrong(prefix + "properties", "cannot be read: " + e);
            }
        });
        Map<String, Object> client = new HashMap<>();
        properties.forEach((key, value) -> client.put(key.toString(), value));
        client.put("bootstrap.servers", servers.stream().map(HostPort::toString).collect(Collectors.joining(",")));
        return new TopicSettings(topic, Map.copyOf(client));
    }

    /** Leaves out the credentials. */
    @Override
    public String toString() {
        return "topic " + topic + " at " + client.get("bootstrap.servers");
    }
}
