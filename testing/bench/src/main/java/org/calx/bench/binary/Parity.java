package org.calx.bench.binary;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPServer;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPServerStatusListener;
import com.paritytrading.parity.match.OrderBook;
import com.paritytrading.parity.match.OrderBookListener;
import com.paritytrading.parity.match.Side;
import com.paritytrading.parity.net.poe.POE;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Parity's order entry protocol and book on one thread. It has no log, replication, margin or market data, and Nassau writes each message alone. */
final class Parity implements OrderBookListener, SoupBinTCPServerStatusListener {
    private final OrderBook book = new OrderBook(this);
    private final POE.EnterOrder order = new POE.EnterOrder();
    private final POE.OrderAccepted accepted = new POE.OrderAccepted();
    private final POE.OrderExecuted executed = new POE.OrderExecuted();
    private final ByteBuffer out = ByteBuffer.allocateDirect(POE.MAX_OUTBOUND_MESSAGE_LENGTH);
    private final SoupBinTCPServer session;

    private Parity(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        session = new SoupBinTCPServer(channel, this::enter, this);
    }

    /** Serves one connection. @return its port */
    static int serve() throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
        Thread.ofPlatform().daemon().name("parity").start(() -> {
            try (server) {
                SoupBinTCPServer session = new Parity(server.accept()).session;
                for (int bytes = 0; bytes >= 0; bytes = session.receive()) {
                    if (bytes == 0) {
                        Thread.yield();
                    }
                }
            } catch (IOException e) {
                System.getLogger(Parity.class.getName()).log(System.Logger.Level.DEBUG, "the client has gone", e);
            }
        });
        return server.socket().getLocalPort();
    }

    private void enter(ByteBuffer message) throws IOException {
        message.get();
        order.get(message);
        accepted.orderId = order.orderId;
        accepted.orderNumber++;
        accepted.put(out.clear());
        session.send(out.flip());
        book.enter(accepted.orderNumber, order.side == POE.BUY ? Side.BUY : Side.SELL, order.price, order.quantity);
    }

    @Override
    public void match(long restingId, long incomingId, Side side, long price, long quantity, long remaining) {
        executed.price = price;
        executed.quantity = quantity;
        executed.put(out.clear());
        try {
            session.send(out.flip());
            session.send(out.rewind());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void add(long orderId, Side side, long price, long size) {}

    @Override
    public void cancel(long orderId, long canceled, long remaining) {}

    @Override
    public void heartbeatTimeout(SoupBinTCPServer server) {}

    @Override
    public void loginRequest(SoupBinTCPServer server, SoupBinTCP.LoginRequest request) {}

    @Override
    public void logoutRequest(SoupBinTCPServer server) {}
}
