package org.calx.venue.hosts;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.folder.Roster;
import tools.jackson.databind.json.JsonMapper;

/** Takes a venue's other hosts to this build, one at a time, so that two always run. */
public final class HostUpgrade {
    /** Makes {@code calx upgrade} replace the processes of one host and nothing more. */
    public static final String FOLLOW_OPTION = "--follow";

    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final long RETRY_NS = Duration.ofMillis(500).toNanos();

    private final VenueFolder folder;
    private final List<Integer> others;

    /**
     * Changes nothing yet. A venue that has not grown has no other hosts.
     *
     * @throws UserError if a host does not answer, or lacks this build
     */
    public HostUpgrade(VenueFolder folder) {
        this.folder = folder;
        others = Roster.sharesSettings(folder)
                        && !LiveMark.isCopy(folder)
                        && Roster.Self.read(folder).isPresent()
                ? IntStream.range(0, Roster.read(folder).orElseThrow().hosts().size())
                        .filter(node -> node != Hosts.self(folder).node())
                        .boxed()
                        .toList()
                : List.of();
        others.forEach(node -> send(node, HostClient.CHECK_BUILD));
    }

    /**
     * Upgrades each host, and waits until it runs again.
     *
     * @param isForced also those that run this build
     * @throws UserError at the first that fails; it is back on its previous build
     */
    public void run(boolean isForced, Consumer<String> report) {
        for (int node : others) {
            try {
                HostClient.Status before = client(node).status();
                if (isForced || !before.build().isSame(Build.running())) {
                    send(node, HostClient.UPGRADE);
                    await(node, before.run());
                }
            } catch (IOException e) {
                throw failure(node, e.getMessage());
            }
            report.accept("host " + node + " runs calx " + Build.running().version());
        }
    }

    private void await(int node, String previousRun) {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        HostClient client = client(node);
        while (System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(RETRY_NS);
            try {
                HostClient.Status now = client.status();
                if (!now.upgrading()) {
                    if (now.run().equals(previousRun) || !now.build().isSame(Build.running())) {
                        throw failure(node, "see its log/upgrade.log");
                    }
                    return;
                }
            } catch (IOException _) {
                // It is between its two builds.
                LockSupport.parkNanos(RETRY_NS);
            }
        }
        throw failure(node, "it is not ready after " + TIMEOUT.toMinutes() + " minutes");
    }

    private void send(int node, String path) {
        try {
            client(node)
                    .post(path, JsonMapper.shared().writeValueAsString(Build.running()))
                    .close();
        } catch (IOException e) {
            throw failure(node, e.getMessage());
        }
    }

    private HostClient client(int node) {
        return new HostClient(
                folder,
                Roster.read(folder).orElseThrow().link(node),
                Hosts.self(folder).id());
    }

    private static UserError failure(int node, String cause) {
        return new UserError(ExitCode.UNAVAILABLE, "host " + node + " cannot be upgraded: " + cause);
    }
}
