package org.calx.sdk.binary.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** TLS 1.3 over a channel. Earlier versions could renegotiate, which would cost the gateway's loop milliseconds. */
final class Tls {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(Wire.BUFFER_BYTES);
    private final ByteBuffer encrypted = ByteBuffer.allocate(Wire.BUFFER_BYTES);
    private boolean hasUndecrypted;

    Tls(SocketChannel channel, SSLEngine engine) throws SSLException {
        this.channel = channel;
        this.engine = engine;
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.beginHandshake();
    }

    /** As {@link SocketChannel#read(ByteBuffer)}, but 0 for bytes of the handshake. */
    int read(ByteBuffer plain) throws IOException {
        if (!hasUndecrypted && channel.read(received) < 0) {
            return -1;
        }
        int before = plain.position();
        Status status = Status.OK;
        received.flip();
        while (received.hasRemaining() && status == Status.OK) {
            SSLEngineResult result = engine.unwrap(received, plain);
            status = result.getStatus();
            if (!handshake() && status == Status.OK && result.bytesConsumed() == 0) {
                throw new SSLException("the peer does not read the handshake");
            }
        }
        received.compact();
        int gained = plain.position() - before;
        hasUndecrypted = status == Status.BUFFER_OVERFLOW;
        return status == Status.CLOSED && gained == 0 ? -1 : gained;
    }

    boolean hasUndecrypted() {
        return hasUndecrypted;
    }

    /** Encrypts and writes what it can. @return plain bytes taken */
    int write(ByteBuffer plain) throws IOException {
        if (encrypted.position() > 0) {
            return 0;
        }
        int before = plain.position();
        while (plain.hasRemaining()) {
            SSLEngineResult result = engine.wrap(plain, encrypted);
            if (result.getStatus() == Status.CLOSED) {
                throw new SSLException("the connection was closed");
            }
            if (result.bytesProduced() == 0) {
                break;
            }
        }
        send();
        return plain.position() - before;
    }

    void flush() throws IOException {
        send();
        handshake();
    }

    int unwritten() {
        return encrypted.position();
    }

    /** Does this side's steps of a handshake. @return whether there were any */
    private boolean handshake() throws IOException {
        boolean hasStepped = false;
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status != HandshakeStatus.NEED_WRAP
                    || engine.wrap(EMPTY, encrypted).bytesProduced() == 0) {
                return hasStepped;
            }
            hasStepped = true;
            send();
        }
    }

    private void send() throws IOException {
        if (encrypted.position() > 0) {
            channel.write(encrypted.flip());
            encrypted.compact();
        }
    }
}
