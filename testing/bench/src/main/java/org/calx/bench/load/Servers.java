package org.calx.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.ExchangeClient;
import org.calx.cluster.ClientDriver;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.IdleMode;
import org.calx.cluster.MemberAddress;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;

/** The node or the gateway of a {@link LargeVenue} as a process, which answers each line of its standard input with one. */
public final class Servers {
    /** The default of {@code calx up}. */
    static final IdleMode IDLE = IdleMode.SPARING;

    private static final String HOST = "127.0.0.1";
    private static final int PORTS = 5;

    private Servers() {}

    /**
     * Prints a line when it has started, the gateway its port, and ends with its standard input.
     *
     * @param args the node's port; for the node also its folder
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        int port = Integer.parseInt(args[0]);
        if (args.length > 1) {
            ClusterNode node = startNode(Path.of(args[1]), port);
            try {
                serve(node);
            } finally {
                node.closeNow();
            }
        } else {
            try (ClientDriver driver = ClientDriver.start(IDLE)) {
                gateway(endpoint(driver, port), LargeVenue.GATEWAY);
            }
        }
    }

    /** The first of a node's ports, below those that the system hands out. */
    static int freePort() {
        while (true) {
            int first = ThreadLocalRandom.current().nextInt(20_000, 30_000);
            if (IntStream.range(first, first + PORTS).allMatch(Servers::isFree)) {
                return first;
            }
        }
    }

    private static boolean isFree(int port) {
        try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (SocketException e) {
            return false;
        }
    }

    static AeronEndpoint endpoint(ClientDriver driver, int port) {
        return driver.endpoint(List.of(new MemberAddress(HOST, port)), HOST);
    }

    /** Starts the only node of a cluster that is reached by UDP, and waits until it is ready. */
    static ClusterNode startNode(Path folder, int port) {
        ClusterNode node = ClusterNode.start(ClusterNodeConfig.single(folder)
                .withMembers(0, List.of(new MemberAddress(HOST, port)))
                .withIdle(IDLE)
                .withSnapshotInterval(Duration.ZERO));
        while (!node.status().ready()) {
            if (node.closed().isDone()) {
                throw new IllegalStateException("the node has stopped");
            }
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        return node;
    }

    private static void serve(ClusterNode node) throws IOException {
        System.out.println("started");
        answer(line ->
                Boolean.toString("background".equals(line) ? node.takeBackgroundSnapshot() : node.takeSnapshot()));
    }

    static void gateway(AeronEndpoint endpoint, int senderId) throws IOException, InterruptedException {
        MemoryKeyStore keys = new MemoryKeyStore();
        for (int trader = 0; trader < LargeVenue.TRADERS; trader++) {
            keys.put(LargeVenue.key(trader), LargeVenue.key(trader));
        }
        long last = AeronExchangeClient.lastRecordedEvent(endpoint, Duration.ofMinutes(1));
        // As under calx up, a gateway without a checkpoint reads all that is recorded.
        long first = AeronExchangeClient.firstRecordedEvent(endpoint, Duration.ofMinutes(1));
        try (ExchangeClient client = AeronExchangeClient.connect(endpoint, senderId, 1, first - 1);
                GatewayServer gateway = GatewayServer.start(GatewayConfig.local(0, keys), client, last)) {
            while (!gateway.isReady()) {
                Thread.sleep(10);
            }
            System.out.println(gateway.port());
            answer(line -> "");
        }
    }

    /** The line {@code heap} gets the live bytes. */
    static void answer(UnaryOperator<String> others) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if ("heap".equals(line)) {
                System.gc();
                System.out.println(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            } else {
                System.out.println(others.apply(line));
            }
        }
    }
}
