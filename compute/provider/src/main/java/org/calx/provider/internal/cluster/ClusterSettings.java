package org.calx.provider.internal.cluster;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.Disk;

/**
 * The servers of a cluster, as its head keeps them.
 *
 * @param servers each as {@code ADDRESS:PORT}
 * @param headId identifies the head, since a server obeys only one
 * @param features what every server had when the cluster joined
 */
public record ClusterSettings(List<String> servers, Path keyFile, String headId, Set<String> features) {
    /** The settings' file in an agent's folder, which only a head has. */
    public static Path file(Path agentFolder) {
        return agentFolder.resolve("servers.json");
    }

    /** Those in an agent's folder, if it is a head's. */
    public static Optional<ClusterSettings> load(Path agentFolder) {
        return Disk.load(file(agentFolder), ClusterSettings.class);
    }

    /** Parses a server's address. It must be private, because the traffic of jobs is not encrypted. */
    public static InetSocketAddress address(String text) {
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
}
