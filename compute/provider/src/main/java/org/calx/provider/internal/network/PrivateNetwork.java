package org.calx.provider.internal.network;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;

/**
 * One node's end of a job's VXLAN. The interface exists only in the job's network namespace, and sends only to the job's servers.
 *
 * @param port the UDP port on every server
 * @param hosts the servers' own addresses, by rank
 */
public record PrivateNetwork(int id, int port, List<String> hosts, int rank) {
    /** Its file among those of a job. */
    public static final String FILE = "network.json";

    private static final String INTERFACE = "calx0";
    private static final String SUBNET = "10.0.4.";
    private static final int HEADER_BYTES = 50;

    /** The host name of a rank. */
    public static String hostName(int rank) {
        return "node-" + rank;
    }

    /** The address of each of the job's nodes, by its host name. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        IntStream.range(0, hosts.size()).forEach(node -> addresses.put(hostName(node), SUBNET + (node + 1)));
        return addresses;
    }

    /** The shell commands that give a job its rank and the addresses of its nodes. */
    public String exports() {
        String addresses = String.join(" ", addresses().values());
        return """
            export CALX_NODE_RANK=%d CALX_NODE_IPS='%s' PET_LOCAL_ADDR=%s
            export NCCL_SOCKET_IFNAME=%4$s GLOO_SOCKET_IFNAME=%4$s TP_SOCKET_IFNAME=%4$s
            # This spares torchrun's c10d backend the guess of which node serves its store.
            [ $CALX_NODE_RANK != 0 ] || export PET_RDZV_CONF="${PET_RDZV_CONF-is_host=1}"
            """.formatted(rank, addresses, SUBNET + (rank + 1), INTERFACE);
    }

    /** Creates the interface in a network namespace. */
    public void attach(Tools tools, Path namespace) {
        String link = "link add %s netns \"%s\" address %s mtu %d type vxlan id %d local %s dstport %d nolearning\n";
        tools.run(
                List.of("ip", "-batch", "-"),
                link.formatted(INTERFACE, namespace, mac(rank), mtuBytes(), id, hosts.get(rank), port));
        StringBuilder script = new StringBuilder("""
            ip link set lo up
            ip link set %1$s addrgenmode none || :
            ip address add %2$s%3$d/24 dev %1$s
            ip link set %1$s up
            ip rule add priority 10 to %2$s0/24 lookup main
            """.formatted(INTERFACE, SUBNET, rank + 1));
        IntStream.range(0, hosts.size())
                .filter(peer -> peer != rank)
                .forEach(peer ->
                        script.append("""
            bridge fdb add %2$s dev %1$s dst %3$s
            ip neighbour add %4$s lladdr %2$s dev %1$s
            """.formatted(INTERFACE, mac(peer), hosts.get(peer), SUBNET + (peer + 1))));
        tools.run(List.of("nsenter", "--net=" + namespace, "sh", "-e"), script.toString());
    }

    private static String mac(int rank) {
        return "02:00:00:00:00:%02x".formatted(rank + 1);
    }

    private int mtuBytes() {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(hosts.get(rank)))
                            .getMTU()
                    - HEADER_BYTES;
        } catch (SocketException e) {
            throw new ToolException("find the interface of " + hosts.get(rank), e);
        }
    }
}
