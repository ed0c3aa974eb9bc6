package org.calx.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.calx.gateway.internal.io.Receiver;
import org.calx.gateway.internal.io.SocketLoop;
import org.calx.gateway.internal.io.Sockets;
import org.junit.jupiter.api.Test;

class RelayedInputTest {
    private static final int TEXT_BYTES = 0xF000;

    private final Shares waiting = new Shares(150_000);
    private final Sockets sockets = new Sockets(Runnable::run);

    @Test
    void unfinishedMessagesCountInTheShareOfTheirAddress() {
        Connection first = send("one", TEXT_BYTES - 1);
        assertThat(send("one", TEXT_BYTES - 1).isOpen()).isFalse();
        assertThat(send("neighbour", TEXT_BYTES).isOpen()).isTrue();
        assertThat(first.isOpen()).isTrue();

        first.cut();
        assertThat(waiting.taken()).isZero();
    }

    private Connection send(String address, int bytes) {
        ScriptedLink link = new ScriptedLink();
        byte[] header = HexFormat.of().parseHex("81fef00000000000");
        link.input = ByteBuffer.allocate(header.length + bytes).put(header).rewind();
        Connection connection = new Connection(
                new SocketLoop(sockets, () -> true),
                GatewayLimits.defaults(),
                new ConnectionCount(1),
                waiting,
                _ -> new Receiver() {},
                _ -> {});
        connection.serve(address, link);
        for (int pass = 0; pass < 10; pass++) {
            sockets.read();
            sockets.write();
        }
        return connection;
    }
}
