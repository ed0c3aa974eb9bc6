package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.calx.sdk.BinaryBooks;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryFeed;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.MessageReader;
import org.calx.sdk.binary.OrderAccepted;
import org.calx.sdk.binary.OrderType;
import org.calx.sdk.binary.Trade;
import org.calx.testkit.process.Poll;

/** A program on the binary client of release 038e8265. The resource has that build's class files, and is never written again. */
public interface ReleasedClient {
    /** Enters a stop, buys, has that trade busted and buys again, with a feed. @return the reports and the feed's trades */
    List<String> trade(String address, Runnable bust);

    /** An OrderAccepted as that release's gateway writes it. */
    ByteBuffer accepted(long orderId, String label);

    /** Whether that release's gateway takes a request, for which its block must have exactly the length that it knows. */
    boolean takes(ByteBuffer frame) throws ProtocolException;

    /** Loads the program with the released classes in place of today's. */
    static ReleasedClient load() throws ReflectiveOperationException {
        URL[] released = {ReleasedClient.class.getResource("/released/038e8265-binary-client.zip")};
        ClassLoader loader = new URLClassLoader(released, ReleasedClient.class.getClassLoader()) {
            @Override
            protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                Class<?> loaded = findLoadedClass(name);
                if (loaded != null) {
                    return loaded;
                }
                if (name.startsWith(Program.class.getName()) || name.equals(Trader.class.getName())) {
                    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                        byte[] bytes = in.readAllBytes();
                        return defineClass(name, bytes, 0, bytes.length);
                    } catch (IOException e) {
                        throw new ClassNotFoundException(name, e);
                    }
                }
                return name.startsWith("org.calx.sdk.") ? findClass(name) : super.loadClass(name, resolve);
            }
        };
        return (ReleasedClient)
                loader.loadClass(Program.class.getName()).getConstructor().newInstance();
    }

    /** It may use only what the release had. */
    final class Program extends BinaryBooks implements ReleasedClient {
        private final List<String> trades = new ArrayList<>();

        @Override
        public List<String> trade(String address, Runnable bust) {
            try (Trader trader = new Trader(BinaryEndpoint.of(address), Trader.logon(1)).awaitLogon();
                    BinaryFeed feed = new BinaryFeed(BinaryEndpoint.of(address), 0, this)) {
                Poll.until("the snapshot has ended", () -> feed.poll() >= 0 && feed.sequence() > 0);
                trader.bid(260, 3)
                        .orderType(OrderType.STOP_LIMIT)
                        .triggerTicks(258)
                        .label("stop");
                List<String> lines = new ArrayList<>(trader.call());
                trader.bid(251, 1);
                lines.addAll(trader.call());
                bust.run();
                trader.bid(251, 2);
                lines.addAll(trader.call());
                Poll.until("the feed has both trades", () -> feed.poll() >= 0 && trades.size() == 2);
                assertThat(trader.disconnects).isZero();
                lines.addAll(trades);
                return lines;
            }
        }

        @Override
        public void onTrade(Trade message) {
            trades.add("feed " + message.quantityLots() + " at " + message.priceTicks());
        }

        @Override
        public void onDisconnected(String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public ByteBuffer accepted(long orderId, String label) {
            FrameBuffer out = new FrameBuffer(0);
            new OrderAccepted().append(out).orderId(orderId).label(label);
            return out.buffer();
        }

        @Override
        public boolean takes(ByteBuffer frame) throws ProtocolException {
            return Frames.check(frame, 0, frame.position()) > 0
                    && Frames.blockLength(frame, 0) == MessageReader.blockLength(Frames.templateId(frame, 0));
        }
    }
}
