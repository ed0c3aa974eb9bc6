package org.calx.sdk;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The binary ports of a venue's gateways. A client tries them in turn.
 *
 * @param tls which certificates to trust, such as {@link SSLContext#getDefault()}; empty for plain TCP
 */
public record BinaryEndpoint(List<InetSocketAddress> gateways, Optional<SSLContext> tls) {
    public BinaryEndpoint {
        if (gateways.isEmpty()) {
            throw new IllegalArgumentException("give at least one gateway");
        }
        gateways = List.copyOf(gateways);
    }

    /** Plain TCP to addresses like {@code 127.0.0.1:9019}. */
    public static BinaryEndpoint of(String... addresses) {
        List<InetSocketAddress> gateways = new ArrayList<>();
        for (String address : addresses) {
            if (!address.matches(".+:\\d{1,5}")) {
                throw new IllegalArgumentException("an address must be like HOST:PORT, not " + address);
            }
            int colon = address.lastIndexOf(':');
            gateways.add(InetSocketAddress.createUnresolved(
                    address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        }
        return new BinaryEndpoint(gateways, Optional.empty());
    }

    /** The same over TLS. The certificate must name the host. */
    public BinaryEndpoint withTls(SSLContext context) {
        return new BinaryEndpoint(gateways, Optional.of(context));
    }
}
