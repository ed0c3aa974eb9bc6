package org.calx.connect.fix;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.calx.maker.port.Link;

/** One connection. Its threads cut the bytes into messages and write what is sent; all else is the work of who polls. */
final class Wire implements Link {
    private static final int PATIENCE_MS = 10_000;
    private static final int MOST_BYTES = 16 << 20;
    private static final byte END = 1;
    private static final int TRAILER_BYTES = 7;
    private static final byte[] LAST = {};

    private final Queue<Told> inbox = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<byte[]> outbox = new LinkedBlockingQueue<>();
    private final FixEndpoint endpoint;

    private Wire(FixEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    /** Begins to connect. */
    static Wire open(FixEndpoint endpoint) {
        Wire wire = new Wire(endpoint);
        Thread.ofVirtual().name("fix-read").start(wire::work);
        return wire;
    }

    @Override
    public Told poll() {
        return inbox.poll();
    }

    @Override
    public void send(String message) {
        outbox.add(message.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() {
        outbox.add(LAST);
    }

    private void work() {
        try (Socket socket = connect()) {
            inbox.add(Told.OPENED);
            Thread.ofVirtual().name("fix-write").start(() -> write(socket));
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            for (String message = read(in); message != null; message = read(in)) {
                if (!message.isEmpty()) {
                    inbox.add(Told.heard(message));
                }
            }
            inbox.add(Told.lost("the connection was closed"));
        } catch (IOException | GeneralSecurityException e) {
            inbox.add(Told.lost(e));
        }
        close();
    }

    private void write(Socket socket) {
        try (socket) {
            for (byte[] bytes = outbox.take(); bytes != LAST; bytes = outbox.take()) {
                socket.getOutputStream().write(bytes);
            }
        } catch (IOException e) {
            // Who reads tells that it is lost.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Socket connect() throws IOException, GeneralSecurityException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        try {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), PATIENCE_MS);
            return endpoint.isEncrypted() ? encrypt(socket, endpoint.authorities()) : socket;
        } catch (IOException | GeneralSecurityException e) {
            socket.close();
            throw e;
        }
    }

    private Socket encrypt(Socket socket, Optional<Path> authorities) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getDefault();
        if (authorities.isPresent()) {
            context = SSLContext.getInstance("TLS");
            context.init(null, trust(authorities.get()).getTrustManagers(), null);
        }
        SSLSocket encrypted =
                (SSLSocket) context.getSocketFactory().createSocket(socket, endpoint.host(), endpoint.port(), true);
        SSLParameters parameters = encrypted.getSSLParameters();
        // The certificate must be for this host.
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        encrypted.setSSLParameters(parameters);
        encrypted.setSoTimeout(PATIENCE_MS);
        encrypted.startHandshake();
        encrypted.setSoTimeout(0);
        return encrypted;
    }

    private static TrustManagerFactory trust(Path authorities) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authorities)) {
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry(Integer.toString(store.size()), each);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust;
    }

    /** Reads {@code 8=…|9=LENGTH|…10=SUM|}. @return null at the end; empty for a message that was damaged, which the session asks for again */
    private static String read(DataInputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        if (!field(in, text, "8=")) {
            return null;
        }
        int start = text.length();
        field(in, text, "9=");
        String length = text.substring(start + 2, text.length() - 1);
        if (!length.matches("[0-9]{1,8}") || Integer.parseInt(length) > MOST_BYTES) {
            throw new IOException("a message of " + length + " bytes");
        }
        byte[] rest = new byte[Integer.parseInt(length) + TRAILER_BYTES];
        in.readFully(rest);
        text.append(new String(rest, StandardCharsets.ISO_8859_1));
        int sum = 0;
        for (int i = 0; i < text.length() - TRAILER_BYTES; i++) {
            sum += text.charAt(i);
        }
        return text.toString().endsWith("10=%03d%c".formatted(sum & 0xff, END)) ? text.toString() : "";
    }

    /** @return false at the end */
    private static boolean field(DataInputStream in, StringBuilder text, String begins) throws IOException {
        int start = text.length();
        for (int next = in.read(); next >= 0; next = in.read()) {
            text.append((char) next);
            int at = text.length() - start - 1;
            if (at < begins.length() ? next != begins.charAt(at) : at > 20) {
                throw new IOException("what answers does not speak FIX");
            }
            if (next == END) {
                return true;
            }
        }
        if (text.isEmpty()) {
            return false;
        }
        throw new IOException("the connection was closed in the middle of a message");
    }
}
