package org.calx.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.calx.bench.neighbour.Wire;

/**
 * A process of subscribers to one book, on one thread and over loopback. Each checks that every change follows the one before it, and
 * connects to another relay when its connection ends. The process prints a {@link Report} for each word of its input, and ends with that.
 */
public final class Watchers {
    private static final int MAX_HANDSHAKES = 50;
    private static final int PER_ADDRESS = 100;
    /** 127.1.0.0. Only even addresses follow, since Java binds to none that ends in 255. */
    private static final int FIRST_ADDRESS = 0x7F01_0000;

    private static final int TEXT_FRAME = 0x81;
    private static final int TWO_BYTES = 126;
    private static final int LONG_HEADER_BYTES = 4;
    private static final String END_OF_HEAD = "\r\n\r\n";

    private final Selector selector = Selector.open();
    private final ByteBuffer input = ByteBuffer.allocate(1 << Short.SIZE);
    private final List<Watcher> all = new ArrayList<>();
    private final Queue<Watcher> unconnected = new ArrayDeque<>();
    private final Histogram delaysMs = new Histogram(2);
    private final byte[] subscribe;
    private final int[] ports;
    private int handshakes;
    private long gaps;
    private long disconnects;

    /**
     * The state of one process.
     *
     * @param oldestChangeId the lowest change id of any subscriber; -1 while one has no snapshot
     * @param gaps changes that did not follow the one before, since the start
     * @param disconnects connections that have ended, since the start
     * @param updates changes since the last report
     * @param p99Ms the 99th percentile of their delays from the log
     */
    record Report(long oldestChangeId, long gaps, long disconnects, long updates, long p99Ms) {
        static Report parse(String line) {
            Scanner in = new Scanner(line);
            return new Report(in.nextLong(), in.nextLong(), in.nextLong(), in.nextLong(), in.nextLong());
        }

        Report plus(Report other) {
            return new Report(
                    Math.min(oldestChangeId, other.oldestChangeId),
                    gaps + other.gaps,
                    disconnects + other.disconnects,
                    updates + other.updates,
                    Math.max(p99Ms, other.p99Ms));
        }
    }

    private Watchers(String channel, int[] ports) throws IOException {
        this.ports = ports;
        subscribe = Wire.frame(1, "public/subscribe", "{\"channels\":[\"" + channel + "\"]}");
    }

    /** Takes the channel, the relays' ports with commas, and the range of its subscribers' numbers. */
    public static void main(String[] args) throws IOException {
        Watchers watchers = new Watchers(
                args[0],
                Stream.of(args[1].split(",")).mapToInt(Integer::parseInt).toArray());
        Semaphore asked = new Semaphore(0);
        Thread.ofPlatform().daemon().start(() -> {
            new Scanner(System.in, StandardCharsets.UTF_8).forEachRemaining(_ -> {
                asked.release();
                watchers.selector.wakeup();
            });
            Runtime.getRuntime().halt(0);
        });
        watchers.run(Integer.parseInt(args[2]), Integer.parseInt(args[args.length - 1]), asked);
    }

    private void run(int from, int to, Semaphore asked) throws IOException {
        IntStream.range(from, to).mapToObj(Watcher::new).forEach(all::add);
        unconnected.addAll(all);
        while (true) {
            while (handshakes < MAX_HANDSHAKES && !unconnected.isEmpty()) {
                unconnected.remove().connect();
            }
            selector.select(key -> ((Watcher) key.attachment()).read());
            if (asked.tryAcquire()) {
                long oldest = all.stream()
                        .mapToLong(watcher -> watcher.changeId)
                        .min()
                        .orElseThrow();
                System.out.println(oldest + " " + gaps + " " + disconnects + " " + delaysMs.getTotalCount() + " "
                        + delaysMs.getValueAtPercentile(99));
                delaysMs.reset();
            }
            // Messages gather meanwhile, so that a relay's write seldom has to wake this thread.
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    /** The number after a field's name, or -1 without that field. */
    private static long number(String json, String field) {
        int at = json.indexOf(field);
        return at < 0 ? -1 : Long.parseLong(json, at + field.length(), json.indexOf(',', at), 10);
    }

    private final class Watcher {
        private final int number;
        private SocketChannel channel;
        /** The bytes of an incomplete message, one character each. */
        private String unread;

        private boolean isUpgraded;
        private boolean isAnswered;
        private long changeId = -1;

        Watcher(int number) {
            this.number = number;
        }

        /** A subscriber that connects again avoids the last relay, which is the one that gets killed. */
        void connect() throws IOException {
            boolean moves = channel != null && number % ports.length == ports.length - 1;
            int port = ports[number % (moves ? ports.length - 1 : ports.length)];
            byte[] address = ByteBuffer.allocate(Integer.BYTES)
                    .putInt(FIRST_ADDRESS + 2 * (number / PER_ADDRESS))
                    .array();
            channel = SocketChannel.open(StandardProtocolFamily.INET).setOption(StandardSocketOptions.SO_LINGER, 0);
            channel.bind(new InetSocketAddress(InetAddress.getByAddress(address), 0));
            channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channel.write(new ByteBuffer[] {Wire.upgrade(), ByteBuffer.wrap(subscribe)});
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
            unread = "";
            isUpgraded = false;
            isAnswered = false;
            handshakes++;
        }

        /** A handshake lasts until the subscription is answered, so that clients connect no faster than the relays serve them. */
        private void endHandshake() {
            handshakes -= isAnswered ? 0 : 1;
            isAnswered = true;
        }

        void read() {
            try {
                if (channel.read(input.clear()) < 0) {
                    throw new EOFException();
                }
                unread += new String(input.array(), 0, input.position(), StandardCharsets.ISO_8859_1);
                if (!isUpgraded && unread.contains(END_OF_HEAD)) {
                    unread = unread.substring(unread.indexOf(END_OF_HEAD) + END_OF_HEAD.length());
                    isUpgraded = true;
                }
                takeFrames();
            } catch (IOException _) {
                CloseHelper.quietClose(channel);
                endHandshake();
                changeId = -1;
                disconnects++;
                unconnected.add(this);
            }
        }

        private void takeFrames() throws IOException {
            while (isUpgraded && unread.length() >= LONG_HEADER_BYTES) {
                if (unread.charAt(0) != TEXT_FRAME) {
                    throw new EOFException();
                }
                int end = unread.charAt(1) == TWO_BYTES
                        ? LONG_HEADER_BYTES + (unread.charAt(2) << Byte.SIZE | unread.charAt(LONG_HEADER_BYTES - 1))
                        : 2 + unread.charAt(1);
                if (unread.length() < end) {
                    return;
                }
                take(unread.substring(0, end));
                unread = unread.substring(end);
            }
        }

        /** An answer and a snapshot have no previous id, so they fit only a subscriber that has none yet. */
        private void take(String message) {
            endHandshake();
            long previous = number(message, "\"prev_change_id\":");
            gaps += previous == changeId ? 0 : 1;
            changeId = number(message, "\"change_id\":");
            if (previous >= 0) {
                delaysMs.recordValue(Math.max(0, System.currentTimeMillis() - number(message, "\"timestamp\":")));
            }
        }
    }
}
