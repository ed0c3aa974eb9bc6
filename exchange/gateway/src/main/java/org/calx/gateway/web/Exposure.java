package org.calx.gateway.web;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.calx.gateway.auth.IpRanges;

/**
 * How clients reach a gateway.
 *
 * @param trustedProxies reverse proxies whose {@code X-Forwarded-For} is believed
 * @param allowsPlainHttp whether credentials are accepted without TLS even on a public address
 */
public record Exposure(IpRanges trustedProxies, boolean allowsPlainHttp) {
    /** No proxy and no restriction, for demos and tests. */
    public static final Exposure UNRESTRICTED = new Exposure(IpRanges.NONE, true);

    private static final HeaderName FORWARDED_FOR = HeaderNames.create("X-Forwarded-For");
    private static final IpRanges PRIVATE =
            IpRanges.parse("127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,::1,fc00::/7");

    /** Whether a gateway without TLS may accept credentials on this address. The wildcard address counts as public. */
    public boolean allowsPlainCredentialsOn(String host) {
        try {
            return allowsPlainHttp
                    || PRIVATE.contains(InetAddress.getByName(host).getHostAddress());
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /**
     * The client's address. Each proxy appends the address that it saw, so the header is read from the right up to the first address that is
     * not a trusted proxy; whatever is left of that came from the client.
     */
    public String clientAddress(String peer, Headers headers) {
        if (!trustedProxies.contains(peer) || !headers.contains(FORWARDED_FOR)) {
            return peer;
        }
        String address = peer;
        for (String hop : List.of(
                        String.join(",", headers.get(FORWARDED_FOR).allValues()).split(",", -1))
                .reversed()) {
            // Some proxies add the port: 192.0.2.7:5000 or [2001:db8::1]:5000.
            String bare = hop.strip().replaceFirst("^\\[(.*)](:[0-9]+)?$|^([0-9.]+):[0-9]+$", "$1$3");
            address = IpRanges.literal(bare).map(InetAddress::getHostAddress).orElse("unknown");
            if (!trustedProxies.contains(address)) {
                break;
            }
        }
        return address;
    }
}
