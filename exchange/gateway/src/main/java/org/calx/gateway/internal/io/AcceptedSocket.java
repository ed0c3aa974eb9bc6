package org.calx.gateway.internal.io;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.PeerInfo;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.ServerConnectionException;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLEngine;

/** A socket as the web server's HTTP code reads and writes it, on one virtual thread, until a WebSocket takes it over. */
public final class AcceptedSocket implements ConnectionContext, AutoCloseable {
    private static final int READ_BYTES = 8 * 1_024;

    /** The JDK copies all that a write offers into native memory, and keeps that memory. */
    private static final int WRITE_BYTES = 64 * 1_024;

    private final ChannelLink link;
    private final ListenerContext listener;
    private final Router router;
    private final Peer remote;
    private final Peer local;
    private final DataReader reader = DataReader.create(this::nextBytes);
    private final DataWriter writer = new Writer();

    private boolean isDetached;
    /** Null once it is taken over. */
    private ByteBuffer input = ByteBuffer.allocate(READ_BYTES);

    /** @param engine null for plain TCP */
    public AcceptedSocket(SocketChannel channel, SSLEngine engine, ListenerContext listener, Router router)
            throws IOException {
        this.listener = listener;
        this.router = router;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        remote = new Peer((InetSocketAddress) channel.getRemoteAddress());
        local = new Peer((InetSocketAddress) channel.getLocalAddress());
        link = engine == null ? new ChannelLink(channel) : new TlsLink(channel, engine);
    }

    /** Blocks until TLS is agreed, if the port has it. */
    public void handshake() throws IOException {
        if (link instanceof TlsLink tls) {
            tls.handshake();
        }
    }

    /** Says that nothing more is written. Another thread may go on reading. */
    public void endOutput() throws IOException {
        if (link instanceof TlsLink tls) {
            tls.sendClosingAlert();
        }
        link.channel.shutdownOutput();
    }

    /** Ends its use for HTTP. The {@link #dataReader} may still hold input. */
    public Link takeOver() {
        input = null;
        return link;
    }

    /** Leaves it to the loop to close the socket, so that the accepting thread can end. */
    public void detach() {
        isDetached = true;
    }

    /** Whether the socket outlives the accepting thread. */
    public boolean isDetached() {
        return isDetached;
    }

    /** Throws at the end, since the web server would otherwise log each half-sent request as an error of its own. */
    private byte[] nextBytes() {
        try {
            int bytes = 0;
            while (bytes == 0) {
                bytes = input == null ? -1 : link.read(input.clear());
            }
            if (bytes < 0) {
                throw new EOFException();
            }
            return Arrays.copyOf(input.array(), bytes);
        } catch (IOException e) {
            throw new ServerConnectionException("cannot read from the socket", e);
        }
    }

    @Override
    public void close() {
        if (input != null) {
            link.close();
        }
    }

    @Override
    public ListenerContext listenerContext() {
        return listener;
    }

    @Override
    public ExecutorService executor() {
        return listener.executor();
    }

    @Override
    public DataWriter dataWriter() {
        return writer;
    }

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public Router router() {
        return router;
    }

    @Override
    public PeerInfo remotePeer() {
        return remote;
    }

    @Override
    public PeerInfo localPeer() {
        return local;
    }

    @Override
    public boolean isSecure() {
        return link instanceof TlsLink;
    }

    @Override
    public String socketId() {
        return Integer.toString(local.port());
    }

    @Override
    public String childSocketId() {
        return Integer.toString(remote.port());
    }

    private final class Writer implements DataWriter {
        @Override
        public void write(BufferData... buffers) {
            writeNow(buffers);
        }

        @Override
        public void write(BufferData buffer) {
            writeNow(buffer);
        }

        @Override
        public void writeNow(BufferData... buffers) {
            for (BufferData buffer : buffers) {
                writeNow(buffer);
            }
        }

        @Override
        public void writeNow(BufferData buffer) {
            buffer.writeTo(new Output());
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                for (int done = 0; done < length; done += WRITE_BYTES) {
                    link.write(ByteBuffer.wrap(bytes, offset + done, Math.min(WRITE_BYTES, length - done)));
                }
            } catch (IOException e) {
                // By this type the web server knows that the client is gone, and logs no error.
                throw new SocketException("cannot write to the socket", e);
            }
        }
    }

    private record Peer(InetSocketAddress address) implements PeerInfo {
        @Override
        public String host() {
            return address.getAddress().getHostAddress();
        }

        @Override
        public int port() {
            return address.getPort();
        }

        @Override
        public Optional<Principal> tlsPrincipal() {
            return Optional.empty();
        }

        @Override
        public Optional<Certificate[]> tlsCertificates() {
            return Optional.empty();
        }
    }
}
