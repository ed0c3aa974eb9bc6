package org.calx.provider.internal.vm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.provider.Tools;

/**
 * Connects a guest to its job's network namespace. The guest gets a copy of each interface, with its name, address and routes. The
 * namespace routes the guest's packets, so its rules still apply. One more link serves only the agent.
 */
public final class GuestNetwork {
    static final String HOST_ADDRESS = "10.0.3.1";
    static final String GUEST_ADDRESS = "10.0.3.2";

    /** The guest reads a command from the first line of each connection to this port. */
    static final int COMMAND_PORT = 1;

    private static final int CONNECT_TIMEOUT_MS = 20_000;

    /** Arguments: QEMU's user, and the file for the guest's own commands. It prints the name of each tap device. */
    private static final String OPEN = """
            owner=$1 host=%s guest=%s count=0
            exec 3>"$2"
            chmod 644 "$2"
            add_tap() {
              ip tuntap add guest$count mode tap user $owner
              ip address add $host dev guest$count
              ip link set guest$count mtu $2 up
              ip route add $1 dev guest$count
              echo guest$count
            }
            interfaces=$(ip -4 -o address show scope global | awk '{ sub("/.*", "", $4); print $2 "=" $4 }')
            ip link set lo up
            add_tap $guest 1500
            ip rule add priority 1 iif lo to $guest lookup main
            ip rule add priority 2 to $guest prohibit
            for interface in $interfaces; do
              name=${interface%%=*} address=${interface#*=} count=$((count + 1))
              mtu=$(ip -o link show $name | awk '{ print $5 }')
              ip route delete table local $address
              ip rule add priority 3 to $address lookup main
              add_tap $address $mtu
              echo "ip link set eth$count name $name mtu $mtu up; ip address add $address dev $name" >&3
              ip -4 route show dev $name | while read -r network _; do
                echo "ip route add $network via $host dev $name onlink" >&3
              done
              [ $name = tap0 ] || echo "rdma link add rxe_$name type rxe netdev $name && /machine/modprobe rdma_ucm || :" >&3
            done
            cd /proc/sys/net/ipv4
            echo 0 | tee conf/*/rp_filter >/dev/null
            echo 1 | tee ip_forward conf/all/accept_local conf/all/proxy_arp >/dev/null
            # A guest that is killed closes no connection.
            echo 30 | tee tcp_keepalive_time tcp_keepalive_intvl >/dev/null
            """.formatted(HOST_ADDRESS, GUEST_ADDRESS);

    private GuestNetwork() {}

    /**
     * Prepares a namespace for a guest.
     *
     * @param owner the host's id of QEMU's user
     * @param script the file that gets the commands with which the guest sets up its side
     * @return QEMU's options
     */
    public static List<String> open(Tools tools, Path namespace, int owner, Path script) {
        String taps = tools.run(
                "nsenter", "--net=" + namespace, "sh", "-ec", OPEN, "sh", Integer.toString(owner), script.toString());
        List<String> options = new ArrayList<>();
        for (String tap : taps.lines().toList()) {
            options.addAll(List.of("-netdev", "tap,script=no,downscript=no,id=" + tap + ",ifname=" + tap));
            options.addAll(List.of("-device", "virtio-net-pci,romfile=,netdev=" + tap));
        }
        return options;
    }

    /** Connects to a port on a guest's loopback. The calling thread must be in the job's network namespace. */
    public static SocketChannel connect(int port) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            Socket socket = channel.socket();
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout(CONNECT_TIMEOUT_MS);
            socket.connect(
                    new InetSocketAddress(InetAddress.ofLiteral(GUEST_ADDRESS), COMMAND_PORT), CONNECT_TIMEOUT_MS);
            socket.getOutputStream().write(("connect " + port + "\n").getBytes(StandardCharsets.US_ASCII));
            if (socket.getInputStream().read() < 0) {
                throw new IOException("nothing in the job listens on port " + port);
            }
            socket.setSoTimeout(0);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
