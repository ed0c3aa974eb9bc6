package org.calx.provider;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Stream;
import org.calx.annotation.Internal;

/** The networks that nothing of a buyer's may reach: those that are not public, this machine's, and the provider's others. */
public final class Networks {
    /** Matches an IPv4 address, or a network as CIDR. */
    @Internal
    public static final String IPV4_PATTERN =
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)(/(3[0-2]|[12]?\\d))?";

    /** The last is Azure's address for its machines' agents. */
    private static final List<String> NOT_PUBLIC = List.of(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "168.63.129.16/32");

    private static final String PUBLIC_IPV6 = "2000::/3";

    private Networks() {}

    /** As CIDR, without loopback. @param blocked the provider's other networks */
    public static List<String> closed(List<String> blocked) {
        try {
            Stream<String> own = NetworkInterface.networkInterfaces()
                    .flatMap(device -> device.getInterfaceAddresses().stream())
                    .filter(address -> !address.getAddress().isLoopbackAddress())
                    .map(address -> address.getAddress().getHostAddress().split("%")[0] + "/"
                            + address.getNetworkPrefixLength());
            return Stream.of(NOT_PUBLIC.stream(), own, blocked.stream())
                    .flatMap(networks -> networks)
                    .distinct()
                    .toList();
        } catch (SocketException e) {
            throw new ToolException("list this machine's networks", e);
        }
    }

    /** Whether a buyer may reach an address. */
    public static boolean isOpen(InetAddress address, List<String> blocked) {
        return !address.isLoopbackAddress()
                && (address instanceof Inet4Address || contains(PUBLIC_IPV6, address))
                && closed(blocked).stream().noneMatch(network -> contains(network, address));
    }

    /** An IPv4 network or address as CIDR without host bits, as Kubernetes wants it. */
    public static String canonical(String network) {
        String[] parts = network.split("/");
        int prefix = parts.length == 1 ? Integer.SIZE : Integer.parseInt(parts[1]);
        long first = new BigInteger(1, InetAddress.ofLiteral(parts[0]).getAddress()).longValue()
                & -1L << Integer.SIZE - prefix;
        return (first >> 24) + "." + (first >> 16 & 0xff) + "." + (first >> 8 & 0xff) + "." + (first & 0xff) + "/"
                + prefix;
    }

    /** Whether a network has an address. */
    @Internal
    public static boolean contains(String network, InetAddress address) {
        String[] parts = network.split("/");
        byte[] first = InetAddress.ofLiteral(parts[0]).getAddress();
        int hostBits = parts.length == 1 ? 0 : first.length * Byte.SIZE - Integer.parseInt(parts[1]);
        return first.length == address.getAddress().length
                && new BigInteger(1, first)
                        .shiftRight(hostBits)
                        .equals(new BigInteger(1, address.getAddress()).shiftRight(hostBits));
    }
}
