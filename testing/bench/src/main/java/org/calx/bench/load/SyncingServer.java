package org.calx.bench.load;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.websocket.WsRouting;
import io.helidon.websocket.WsListener;
import io.helidon.websocket.WsSession;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The least that a durable server does: it appends the requests that have arrived to a file, syncs once, and answers them. */
public final class SyncingServer implements WsListener {
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();

    private record Request(WsSession session, String text) {}

    private SyncingServer() {}

    /**
     * Runs one until its standard input ends, and prints its port first.
     *
     * @param args the file
     */
    public static void main(String[] args) throws IOException {
        SyncingServer listener = new SyncingServer();
        WebServer server = WebServer.builder()
                .host("127.0.0.1")
                .port(0)
                .shutdownHook(false)
                .connectionOptions(options -> options.tcpNoDelay(true))
                .addRouting(WsRouting.builder().endpoint("/ws/api/v2", listener))
                .build()
                .start();
        Thread.ofPlatform().daemon().start(() -> listener.append(Path.of(args[0])));
        System.out.println(server.port());
        System.in.transferTo(OutputStream.nullOutputStream());
        server.stop();
    }

    @Override
    public void onMessage(WsSession session, String text, boolean last) {
        requests.add(new Request(session, text));
    }

    private void append(Path file) {
        try (FileChannel log = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                List<Request> batch = new ArrayList<>(List.of(requests.take()));
                requests.drainTo(batch);
                for (Request request : batch) {
                    log.write(ByteBuffer.wrap(request.text.getBytes(StandardCharsets.UTF_8)));
                }
                log.force(false);
                batch.forEach(SyncingServer::answer);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(Request request) {
        try {
            request.session.send(request.text.replace("\"params\"", "\"result\""), true);
        } catch (RuntimeException _) {
            // The client has left with orders in flight.
        }
    }
}
