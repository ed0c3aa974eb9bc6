package org.calx.consortium.internal.node;

import com.google.protobuf.CodedInputStream;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.calx.consortium.internal.chain.Proto;

/** ABCI's socket protocol. A process that connects can write the state, so the socket is a file in a folder that only its owner can open. */
final class AbciServer implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Application application;
    private final Consumer<RuntimeException> onFailure;
    private final Path socket = Files.createTempDirectory("calx-abci").resolve("socket");
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    AbciServer(Application application, Consumer<RuntimeException> onFailure) throws IOException {
        this.application = application;
        this.onFailure = onFailure;
        server.bind(UnixDomainSocketAddress.of(socket));
        Thread.ofPlatform().daemon().name("abci-accept").start(this::accept);
    }

    /** The engine's {@code proxy_app}. */
    String address() {
        return "unix://" + socket;
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(socket);
        Files.deleteIfExists(socket.getParent());
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel connection = server.accept();
                Thread.ofPlatform().daemon().name("abci").start(() -> serve(connection));
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                onFailure.accept(new IllegalStateException("the engine cannot connect: " + e.getMessage(), e));
            }
        }
    }

    private void serve(SocketChannel connection) {
        try (connection) {
            answerAll(connection);
        } catch (IOException engineEnded) {
            // Its supervisor reports that.
            return;
        }
    }

    /** Reports a failure while the connection is open, so that it comes before the engine's errors about losing it. */
    private void answerAll(SocketChannel connection) throws IOException {
        try {
            InputStream in = new BufferedInputStream(Channels.newInputStream(connection), BUFFER_BYTES);
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(connection), BUFFER_BYTES);
            for (int first = in.read(); first >= 0; first = in.read()) {
                int length = CodedInputStream.readRawVarint32(first, in);
                byte[] bytes = in.readNBytes(length);
                if (bytes.length < length) {
                    return;
                }
                // A request has one field, whose number is its type.
                CodedInputStream request = CodedInputStream.newInstance(bytes);
                int type = request.readTag() >>> 3;
                out.write(application
                        .answer(type, Proto.read(request.readBytes()))
                        .delimited());
                if (type == Application.FLUSH) {
                    out.flush();
                }
            }
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }
}
