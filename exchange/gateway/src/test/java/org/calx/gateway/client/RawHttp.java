package org.calx.gateway.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** An HTTP connection by hand, which stays open. */
final class RawHttp implements AutoCloseable {
    private final Socket socket = new Socket();
    private final BufferedReader in;

    /** @param from an address of this machine */
    RawHttp(GatewayVenue venue, InetAddress from) throws IOException {
        socket.setSoTimeout(RawClient.READ_TIMEOUT_MS);
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), venue.gateway.port()));
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
    }

    /** Sends a request without looking for its answer. */
    void ask(String path) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Status of the next answer, of which nothing else is read. */
    int status() throws IOException {
        return Integer.parseInt(in.readLine().split(" ")[1]);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
