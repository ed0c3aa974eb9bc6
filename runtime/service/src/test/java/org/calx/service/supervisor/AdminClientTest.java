package org.calx.service.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class AdminClientTest {
    @Test
    void waitingForReadinessKeepsOneConnection() throws IOException {
        Set<InetSocketAddress> callers = ConcurrentHashMap.newKeySet();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/readyz", exchange -> {
            callers.add(exchange.getRemoteAddress());
            exchange.sendResponseHeaders(503, 1);
            exchange.getResponseBody().write('n');
            exchange.close();
        });
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();

            assertThat(AdminClient.isReady(address)).isFalse();
            assertThat(AdminClient.isReady(address)).isFalse();

            assertThat(callers).hasSize(1);
        } finally {
            server.stop(0);
        }
    }
}
