package org.calx.provider.internal.network;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.internal.Clustering;
import org.calx.provider.Disk;
import org.calx.provider.Networks;
import org.calx.provider.ToolException;
import org.jspecify.annotations.NullMarked;

/** Where the agent of a folder is in its cluster's private network, as {@code ADDRESS:PORT}. Only a server has one. */
@NullMarked
public record ServerAddress(Path agentFolder) {
    /** The node of a machine that has joined alone. */
    public static final String ALONE = "local";

    private static final String CONTAINER_BRIDGES = "(docker|podman|cni|virbr|br-).*";

    /** The file that has it. */
    public Path file() {
        return agentFolder.resolve("address");
    }

    /** Empty unless the agent is a server's. */
    public Optional<String> load() {
        return Disk.text(file());
    }

    /** The name of the machine's node. */
    public String node() {
        return load().map(Clustering::nodeOf).orElse(ALONE);
    }

    /** The public networks of all servers. A tenant that could reach them could send packets into the networks of other jobs. */
    public List<String> closedNetworks() {
        return Disk.load(closedFile(), String[].class).map(List::of).orElse(List.of());
    }

    /** Saves the {@link #closedNetworks}. */
    public void close(List<String> networks) {
        if (!networks.equals(closedNetworks())) {
            Disk.save(closedFile(), networks);
        }
    }

    private Path closedFile() {
        return agentFolder.resolve("closed-networks.json");
    }

    /** Parses an address. It must be private, because the traffic between servers is not encrypted. */
    public static InetSocketAddress parse(String text) {
        String usage = "a server needs a private IPv4 address and a port, such as 10.1.0.2:7400, not " + text;
        try {
            String[] parts = text.split(":", 2);
            InetAddress host = Inet4Address.ofLiteral(parts[0]);
            if (parts.length < 2 || !host.isSiteLocalAddress() || Integer.parseInt(parts[1]) == 0) {
                throw new UserError(ExitCode.USAGE, usage);
            }
            return new InetSocketAddress(host, Integer.parseInt(parts[1]));
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, usage, e);
        }
    }

    /** This machine's only private address in a network, which is given as CIDR. */
    public static String find(String network) {
        if (!network.matches(Networks.IPV4_PATTERN)) {
            throw new UserError(ExitCode.USAGE, "--network must be a network such as 10.1.0.0/24, not " + network);
        }
        List<String> found = addresses()
                .map(InterfaceAddress::getAddress)
                .filter(address -> address.isSiteLocalAddress() && Networks.contains(network, address))
                .map(InetAddress::getHostAddress)
                .toList();
        if (found.size() != 1) {
            throw new UserError(
                    ExitCode.USAGE,
                    "a server needs one private address in " + network + ", and this one has " + found
                            + "; name the cluster's network with --network");
        }
        return found.getFirst();
    }

    /** This machine's public networks, as CIDR. */
    public static List<String> publicNetworks() {
        return addresses()
                .filter(own -> !own.getAddress().isSiteLocalAddress()
                        && !own.getAddress().isLoopbackAddress())
                .map(own -> own.getAddress().getHostAddress() + "/" + own.getNetworkPrefixLength())
                .toList();
    }

    private static Stream<InterfaceAddress> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> !device.getName().matches(CONTAINER_BRIDGES))
                    .flatMap(device -> device.getInterfaceAddresses().stream())
                    .filter(own -> own.getAddress() instanceof Inet4Address);
        } catch (SocketException e) {
            throw new ToolException("list this machine's networks", e);
        }
    }
}
