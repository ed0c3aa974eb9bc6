package org.calx.gateway.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.calx.gateway.internal.fanout.Follower;
import org.calx.gateway.internal.io.Receiver;
import org.calx.gateway.internal.io.SocketLoop;
import org.calx.gateway.internal.io.Sockets;
import org.junit.jupiter.api.Test;

class FollowerTurnTest {
    private static final int CLIENTS = 1_000;
    private static final String EMPTY_OBJECT_FRAME = "8182" + "00000000" + "7b7d";
    private static final String PROBE_FRAME = "8289" + "00000000" + "01" + "00".repeat(Long.BYTES);

    @Test
    void aFollowersProbeIsAnsweredAheadOfARushOfClients() {
        try (Sockets sockets = new Sockets(Runnable::run)) {
            SocketLoop loop = new SocketLoop(sockets, () -> true);
            ScriptedLink lastClient = null;
            for (int i = 0; i < CLIENTS; i++) {
                lastClient = send(client(loop), EMPTY_OBJECT_FRAME);
            }
            ScriptedLink follower =
                    send(new Follower.Source(loop, null, null, () -> true).connect(_ -> {}), PROBE_FRAME);

            sockets.read();
            sockets.write();

            assertThat(String.join("", follower.written)).startsWith("\202\11\1");
            assertThat(lastClient.hasUnread()).isTrue();
        }
    }

    private static Connection client(SocketLoop loop) {
        return new Connection(
                loop,
                GatewayLimits.defaults(),
                new ConnectionCount(1),
                new Shares(1 << 20),
                _ -> new Receiver() {},
                _ -> {});
    }

    private static ScriptedLink send(Connection connection, String hex) {
        ScriptedLink link = new ScriptedLink();
        link.input = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
        connection.serve("127.0.0.1", link);
        return link;
    }
}
