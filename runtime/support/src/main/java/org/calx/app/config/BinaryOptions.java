package org.calx.app.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * The keys of the section {@code binary} that {@code venue.conf} and a gateway's file share. They are checked without asking the machine.
 *
 * @param historyBytes how much a gateway keeps for replay, of the reports and of the feed each
 */
public record BinaryOptions(long historyBytes, Optional<Multicast> multicast) {
    public static final long DEFAULT_HISTORY_BYTES = 16L << 20;

    private static final long MIN_HISTORY_BYTES = 1L << 20;
    private static final int MAX_TTL = 255;
    private static final String GROUP = "binary.multicast";
    private static final String INTERFACE = "binary.multicast-interface";
    private static final String TTL = "binary.multicast-ttl";

    /** Where the feed is multicast. @param ttl 0 stays on this machine, and 1 in its network */
    public record Multicast(InetSocketAddress group, String interfaceName, int ttl) {}

    /** @throws org.calx.app.UserError if a value is wrong */
    public static BinaryOptions read(ConfigFile file) {
        long historyBytes = file.bytes("binary.history", DEFAULT_HISTORY_BYTES);
        if (historyBytes < MIN_HISTORY_BYTES) {
            throw file.wrong("binary.history", "must be at least 1m");
        }
        for (String key : List.of(INTERFACE, TTL)) {
            if (file.has(key) && !file.has(GROUP)) {
                throw file.wrong(key, "needs " + GROUP);
            }
        }
        return new BinaryOptions(
                historyBytes,
                file.has(GROUP)
                        ? Optional.of(new Multicast(group(file), file.text(INTERFACE), file.whole(TTL, 0, MAX_TTL, 1)))
                        : Optional.empty());
    }

    private static InetSocketAddress group(ConfigFile file) {
        HostPort group = file.address(GROUP);
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(group.host());
        } catch (IllegalArgumentException _) {
            address = InetAddress.getLoopbackAddress();
        }
        if (!address.isMulticastAddress() || group.port() == 0) {
            throw file.wrong(GROUP, "must be a group and a port, like 239.1.2.3:9880");
        }
        return new InetSocketAddress(address, group.port());
    }
}
