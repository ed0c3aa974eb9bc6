package org.calx.provider.internal.cluster;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.jspecify.annotations.NullMarked;

/** Measures one TCP stream from another server to this one. One thread uses an instance. */
@NullMarked
public final class LinkRate {
    private static final long BURST_S = 2;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    /** The stream has only zeros, so any agent may ask for it. */
    private static final String KEY = "public";

    private record Burst() {}

    private volatile Optional<Long> bitsPerS = Optional.empty();
    private long dueNs = Environment.nanoTime();

    /** Lets other servers measure. */
    public static void listen(PeerLink link) {
        link.on(Burst.class, _ -> Optional.of(KEY), (_, data) -> burst(data));
    }

    /** Returns the rate. The caller gets it only after it has received all the data. */
    private static long burst(DataOutputStream data) throws IOException {
        byte[] piece = new byte[PeerLink.PIECE_BYTES];
        long startNs = Environment.nanoTime();
        long bytes = 0;
        for (; Environment.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(BURST_S); bytes += piece.length) {
            PeerLink.write(data, piece);
        }
        return bytes * Byte.SIZE;
    }

    /** The last result, until the venue has it. */
    public Optional<Long> bitsPerS() {
        return bitsPerS;
    }

    /** Measures in the background, for as long as the venue names a peer. */
    public void follow(Optional<String> peer) {
        if (peer.isEmpty()) {
            bitsPerS = Optional.empty();
        } else if (Environment.nanoTime() - dueNs >= 0) {
            dueNs = Environment.nanoTime() + RETRY_NS;
            PeerLink.inBackground(() -> measure(peer.get()));
        }
    }

    private void measure(String peer) {
        long startNs = Environment.nanoTime();
        try {
            long bits =
                    PeerLink.call(peer, KEY, new Burst(), Long.class, PeerLink.BRIEF, OutputStream.nullOutputStream());
            long elapsedMs = TimeUnit.NANOSECONDS.toMillis(Environment.nanoTime() - startNs);
            bitsPerS = Optional.of(bits * TimeUnit.SECONDS.toMillis(1) / elapsedMs);
        } catch (IOException e) {
            System.getLogger(LinkRate.class.getName())
                    .log(System.Logger.Level.WARNING, "cannot reach " + peer + "; open its port to the servers: " + e);
        }
    }
}
