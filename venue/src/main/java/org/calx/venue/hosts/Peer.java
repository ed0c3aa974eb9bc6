package org.calx.venue.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.api.internal.env.Waits;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.Roster;

/** Follows the host in one place of the roster: its status and its files. It has its own thread, since that host may stall. */
final class Peer implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);

    private final VenueFolder folder;
    private final int node;
    private final SharedFiles files;
    private final Consumer<String> onChanged;
    private final CountDownLatch tried = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private Roster.Host host;
    private String revision = "";
    private volatile HostClient client;
    private volatile HostClient.Status status;
    private volatile boolean isExpected;
    private volatile long heardNs;
    private volatile String problem = "";

    /** @param onChanged takes the name of each file that has come from that host */
    Peer(VenueFolder folder, int node, SharedFiles files, Consumer<String> onChanged) {
        this.folder = folder;
        this.node = node;
        this.files = files;
        this.onChanged = onChanged;
        Thread.ofPlatform().daemon().name("calx-host-" + node).start(this::follow);
    }

    private void follow() {
        do {
            ask();
            tried.countDown();
        } while (Waits.pauseUnless(closed, INTERVAL));
    }

    private void ask() {
        HostClient.Status answer = null;
        try {
            Roster roster = Roster.read(folder).orElseThrow();
            isExpected = roster.grown();
            if (!roster.hosts().get(node).equals(host)) {
                host = roster.hosts().get(node);
                client = new HostClient(
                        folder, roster.link(node), Hosts.self(folder).id());
            }
            answer = host.address().isEmpty() ? null : client.status();
            // A machine that has lost the place is no source.
            boolean isCurrent = answer != null && answer.self().id().equals(host.id());
            if (isCurrent && !answer.revision().equals(revision)) {
                client.pull(files, false, onChanged);
                revision = answer.revision();
            }
            heardNs = System.nanoTime();
            status = isCurrent ? answer : null;
            problem = "";
        } catch (IOException | UserError e) {
            status = null;
            problem = answer == null ? "" : "cannot take the files of host " + node + ": " + e.getMessage();
        }
    }

    /** Whether a machine has this place. */
    boolean isJoined() {
        return Roster.read(folder).orElseThrow().hosts().get(node).joined();
    }

    int node() {
        return node;
    }

    /** Call it once there is a {@link #status}. */
    HostClient client() {
        return client;
    }

    /** Empty unless the host has answered just now, and its files have been taken. */
    Optional<HostClient.Status> status() {
        return Optional.ofNullable(status).filter(_ -> System.nanoTime() - heardNs < FRESH_NS);
    }

    /** Why this host may lack that one's files; empty text if it has them. */
    String problem() {
        return problem.isEmpty() && isExpected && status().isEmpty() ? "gets no files from host " + node : problem;
    }

    /** Waits until the host has been asked once, or seems to stall. */
    void awaitFirstTry() throws InterruptedException {
        tried.await(FRESH_NS, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
