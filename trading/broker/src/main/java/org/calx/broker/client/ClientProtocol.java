package org.calx.broker.client;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;

/** A protocol for clients, registered in {@code META-INF/services}. It runs if the configuration has its section. */
public interface ClientProtocol {
    /** The name of its section in {@code protocols}. */
    String name();

    /** The keys of that section. */
    Set<String> configKeys();

    /**
     * Starts serving, in the active broker only.
     *
     * @param section the path of the section, such as {@code protocols.fix}
     * @param folder where the protocol may keep files across restarts
     * @param addresses where the broker listens, by protocol name, starting with {@code http}; add this protocol's
     * @return what stops it
     */
    AutoCloseable start(
            ClientPort broker, ConfigFile config, String section, Path folder, Map<String, HostPort> addresses);
}
