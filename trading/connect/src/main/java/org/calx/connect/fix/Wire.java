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
            for (String message = Frames.read(in, MOST_BYTES); message != null; message = Frames.read(in, MOST_BYTES)) {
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
}
