package org.calx.bench.neighbour;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.websocket.WsRouting;
import io.helidon.websocket.WsListener;
import io.helidon.websocket.WsSession;
import java.io.IOException;
import java.io.OutputStream;

/** The gateway's web server with nothing behind it: every text comes back as it is. */
public final class Echo implements WsListener {
    private Echo() {}

    /** Runs one until its standard input ends, and prints its port first. */
    public static void main(String[] args) throws IOException {
        WebServer server = WebServer.builder()
                .host("127.0.0.1")
                .port(0)
                .shutdownHook(false)
                .connectionOptions(options -> options.tcpNoDelay(true))
                .addRouting(WsRouting.builder().endpoint("/ws/api/v2", Echo::new))
                .build()
                .start();
        System.out.println(server.port());
        System.in.transferTo(OutputStream.nullOutputStream());
        server.stop();
    }

    @Override
    public void onMessage(WsSession session, String text, boolean last) {
        session.send(text, last);
    }
}
