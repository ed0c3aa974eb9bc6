package org.calx.bench.neighbour;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.gateway.channel.Frame;

/** The least that a broadcast can do: one thread writes the same frame to each socket in turn. A slow reader would stop it. */
public final class Broadcast {
    private static final String UPGRADED = "HTTP/1.1 101 Switching Protocols\r\n\r\n";
    private static final String UPDATE = """
        {"jsonrpc":"2.0","method":"subscription","params":{"channel":"book.H100-31DEC26.raw","data":{"type":"change",\
        "timestamp":%d,"instrument_name":"H100-31DEC26","prev_change_id":10000,"change_id":10001,\
        "bids":[["new",2.4,1]],"asks":[]}}}""";

    private Broadcast() {}

    /** Prints its port, and accepts as many {@link Subscribers} as its argument says. The line {@code change N} starts N updates a second. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<SocketChannel> subscribers = new ArrayList<>();
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            System.out.println(server.socket().getLocalPort());
            while (subscribers.size() < Integer.parseInt(args[0])) {
                SocketChannel channel = server.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
                channel.write(StandardCharsets.US_ASCII.encode(UPGRADED));
                subscribers.add(channel);
                // The subscription shows that the client has read the answer, which must come alone.
                channel.socket().getInputStream().readNBytes(Wire.UPGRADE.length + 1);
            }
        }
        send(subscribers);
        String line = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII)).readLine();
        long intervalNs = TimeUnit.SECONDS.toNanos(1) / Integer.parseInt(line.substring("change ".length()));
        for (long dueNs = System.nanoTime(); ; dueNs += intervalNs) {
            TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
            send(subscribers);
        }
    }

    private static void send(List<SocketChannel> subscribers) throws IOException {
        byte[] bytes = Frame.text(UPDATE.formatted(System.currentTimeMillis())).bytes();
        ByteBuffer frame = ByteBuffer.allocateDirect(bytes.length).put(bytes);
        for (SocketChannel subscriber : subscribers) {
            subscriber.write(frame.rewind());
        }
    }
}
