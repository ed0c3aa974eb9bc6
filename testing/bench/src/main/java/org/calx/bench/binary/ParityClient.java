package org.calx.bench.binary;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClientStatusListener;
import com.paritytrading.parity.net.poe.POE;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.calx.bench.roundtrip.Rig;

/** The orders of {@link SdkClient} through Parity's libraries. */
public final class ParityClient implements Rig, SoupBinTCPClientStatusListener {
    /** Nassau spins on a full socket, so more could leave both sides writing. */
    private static final int MAX_UNANSWERED = 256;

    private final POE.EnterOrder order = new POE.EnterOrder();
    private final ByteBuffer out = ByteBuffer.allocateDirect(POE.MAX_INBOUND_MESSAGE_LENGTH);
    private final SoupBinTCPClient session;
    private LongConsumer returned;
    private long accepted;

    public ParityClient(int port) throws IOException {
        SocketChannel channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        session = new SoupBinTCPClient(channel, this::read, this);
    }

    private void read(ByteBuffer message) {
        if (message.get() == 'A') {
            returned.accept(accepted++);
        }
    }

    @Override
    public void start() {}

    @Override
    public boolean send(long number) {
        if (number - accepted >= MAX_UNANSWERED) {
            return false;
        }
        order.side = number % 2 == 0 ? POE.SELL : POE.BUY;
        order.price = SdkClient.PRICE_TICKS;
        order.quantity = 1;
        order.put(out.clear());
        try {
            session.send(out.flip());
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int poll(LongConsumer newReturned) {
        returned = newReturned;
        try {
            return session.receive();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(session);
    }

    @Override
    public void heartbeatTimeout(SoupBinTCPClient client) {}

    @Override
    public void loginAccepted(SoupBinTCPClient client, SoupBinTCP.LoginAccepted payload) {}

    @Override
    public void loginRejected(SoupBinTCPClient client, SoupBinTCP.LoginRejected payload) {}

    @Override
    public void endOfSession(SoupBinTCPClient client) {}
}
