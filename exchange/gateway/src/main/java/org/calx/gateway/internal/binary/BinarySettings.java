package org.calx.gateway.internal.binary;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.GatewaySettings;
import org.calx.app.config.HostPort;
import org.calx.gateway.auth.IpRanges;
import org.calx.gateway.web.TlsFiles;

/**
 * How a gateway serves the binary protocol.
 *
 * @param address where it listens; port 0 for any free one
 * @param historyBytes how much it keeps for replay, of the reports and of the feed each
 */
public record BinarySettings(HostPort address, Optional<TlsFiles> tls, long historyBytes, Optional<Group> multicast) {
    /** The keys of the section {@code binary}. */
    static final Set<String> KEYS = Set.of("address", "history", "multicast", "multicast-interface", "multicast-ttl");

    private static final long DEFAULT_HISTORY_BYTES = 16L << 20;
    private static final long MIN_HISTORY_BYTES = 1L << 20;
    private static final int HEAP_PARTS = 8;
    private static final int MAX_TTL = 255;

    /** Where the feed is multicast. @param ttl 0 stays on this machine, and 1 in its network */
    public record Group(InetSocketAddress address, NetworkInterface network, int ttl) {}

    /** Plain TCP on this machine alone. */
    public static BinarySettings local(int port) {
        return new BinarySettings(
                new HostPort("127.0.0.1", port), Optional.empty(), DEFAULT_HISTORY_BYTES, Optional.empty());
    }

    /** The section {@code binary} of a gateway's file; empty without one. @throws UserError if it is wrong */
    public static Optional<BinarySettings> read(Path file) {
        ConfigFile config = ConfigFile.readWithAnyKeys(file);
        if (!config.has("binary")) {
            return Optional.empty();
        }
        config.refuseUnknown("binary", KEYS);
        HostPort address = config.address("binary.address");
        Optional<TlsFiles> tls = GatewaySettings.tls(file);
        if (tls.isEmpty() && !GatewaySettings.exposure(file).allowsPlainCredentialsOn(address.host())) {
            throw config.wrong(
                    "binary.address", "is public and would carry secrets unencrypted; add tls, or insecure-http = true");
        }
        long historyBytes = config.bytes("binary.history", DEFAULT_HISTORY_BYTES);
        long maxBytes = Math.max(DEFAULT_HISTORY_BYTES, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
        if (historyBytes < MIN_HISTORY_BYTES || historyBytes > maxBytes) {
            throw config.wrong("binary.history", "must be from 1m to an eighth of the heap");
        }
        return Optional.of(new BinarySettings(address, tls, historyBytes, group(config)));
    }

    private static Optional<Group> group(ConfigFile config) {
        if (!config.has("binary.multicast")) {
            for (String key : List.of("binary.multicast-interface", "binary.multicast-ttl")) {
                if (config.has(key)) {
                    throw config.wrong(key, "needs binary.multicast");
                }
            }
            return Optional.empty();
        }
        HostPort group = config.address("binary.multicast");
        InetAddress address = IpRanges.literal(group.host().replaceAll("[\\[\\]]", ""))
                .filter(literal -> literal.isMulticastAddress() && group.port() != 0)
                .orElseThrow(() -> config.wrong("binary.multicast", "must be a group like 239.1.2.3:9880"));
        try {
            NetworkInterface network = NetworkInterface.getByName(config.text("binary.multicast-interface"));
            if (network == null) {
                throw config.wrong("binary.multicast-interface", "must name an interface of this machine, like eth0");
            }
            int ttl = config.whole("binary.multicast-ttl", 0, MAX_TTL, 1);
            return Optional.of(new Group(new InetSocketAddress(address, group.port()), network, ttl));
        } catch (SocketException e) {
            throw config.wrong("binary.multicast-interface", "cannot be looked up: " + e.getMessage());
        }
    }
}
