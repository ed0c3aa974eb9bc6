package org.calx.provider.engine.local;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.provider.internal.network.PrivateNetwork;
import org.jspecify.annotations.NullMarked;

/**
 * What a job's node is called. Many programs announce the address of their host name to their peers, so that must not be loopback.
 *
 * @param addresses of all the job's nodes, by name; empty for a job on one node
 */
@NullMarked
record HostNames(String own, Map<String, String> addresses) {
    static final HostNames ALONE = new HostNames("calx", Map.of());

    static HostNames of(Optional<PrivateNetwork> peers) {
        return peers.map(network -> new HostNames(PrivateNetwork.hostName(network.rank()), network.addresses()))
                .orElse(ALONE);
    }

    /** The text of {@code /etc/hosts}. */
    String hostsFile() {
        return addresses.entrySet().stream()
                .map(node -> node.getValue() + " " + node.getKey() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost calx\n::1 localhost\n", ""));
    }
}
