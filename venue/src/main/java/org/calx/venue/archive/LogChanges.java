package org.calx.venue.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.cluster.NodeExtent;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows the files of a running node. Its recordings only grow, so a point has the bytes that are new. */
final class LogChanges {
    private static final List<String> CATALOGUE =
            List.of("cluster/recording.log", "cluster/node-state.dat", "archive/archive.catalog");
    private static final Duration CATCH_UP = Duration.ofSeconds(5);
    private static final long RETRY_NS = Duration.ofMillis(10).toNanos();
    private static final int TAIL_BYTES = 4_096;

    /** Asking for the extent wakes a node's archive. Until the log has grown by this, only the log is copied, which gives the events again. */
    private static final long EXTENT_EVERY_BYTES = 4 << 20;

    private final VenueFolder folder;
    private Path data;
    private String admin;
    private boolean hasAllNodes;
    private Layout layout;
    private NodeExtent extent;
    private JsonNode statusAtExtent;
    private Layout archivedLayout;
    private Map<String, Copied> archived = Map.of();

    /** The node's catalogue, and a state digest after its newest snapshot, which a restore can therefore replay to. */
    record Layout(String name, Map<String, byte[]> catalogue, long event, String digest) {}

    /** The log's end at one moment. */
    record End(Layout layout, List<NodeExtent.Segment> segments, long event) {
        Map<String, Long> lengths() {
            return segments.stream()
                    .collect(Collectors.toMap(segment -> Point.NODE + segment.name(), NodeExtent.Segment::lengthBytes));
        }
    }

    private record Copied(long bytes, long tailChecksum) {}

    LogChanges(VenueFolder folder) {
        this.folder = folder;
    }

    /**
     * Finds an end that has an event.
     *
     * @throws UserError if no node of this machine gets there
     */
    End end(long event) {
        if (admin == null) {
            findNode();
        }
        long deadlineNs = Environment.nanoTime() + CATCH_UP.toNanos();
        long lastEvent = ask("/status").path("lastEventSequence").asLong();
        for (;
                lastEvent < event;
                lastEvent = ask("/status").path("lastEventSequence").asLong()) {
            if (Environment.nanoTime() - deadlineNs > 0) {
                throw unavailable("lacks event " + event + ", which a store has");
            }
            Waits.parkNanos(RETRY_NS);
        }
        // Asked again, since one answer's position may be older than its event.
        JsonNode status = ask("/status");
        if (!status.path("ready").asBoolean(false)) {
            throw unavailable("is not ready");
        }
        List<NodeExtent.Segment> segments = extended(status).orElseGet(() -> readExtent(status));
        return new End(layout, segments, lastEvent);
    }

    private Optional<List<NodeExtent.Segment>> extended(JsonNode status) {
        long position = status.path("commitPosition").asLong();
        if (statusAtExtent == null
                || position - statusAtExtent.path("commitPosition").asLong() > EXTENT_EVERY_BYTES
                || Stream.of("leadershipTerm", "snapshots")
                        .anyMatch(key -> !status.path(key).equals(statusAtExtent.path(key)))) {
            return Optional.empty();
        }
        List<NodeExtent.Segment> segments = new ArrayList<>(extent.segments());
        // The log's newest file comes last, and is named by the position at which it begins.
        NodeExtent.Segment last = segments.removeLast();
        long usedBytes = position - Long.parseLong(last.name().replaceAll(".*-|\\.rec", ""));
        segments.add(new NodeExtent.Segment(last.name(), usedBytes, last.lengthBytes()));
        return Optional.of(segments).filter(_ -> usedBytes >= last.usedBytes() && usedBytes <= last.lengthBytes());
    }

    /** The catalogue is read between two looks at the node, and fits the second only if nothing has changed it since the first. */
    private List<NodeExtent.Segment> readExtent(JsonNode status) {
        statusAtExtent = null;
        while (true) {
            extent = JsonMapper.shared().treeToValue(ask("/extent").get("extent"), NodeExtent.class);
            if (layout != null && layout.name.equals(extent.layout())) {
                statusAtExtent = status;
                return extent.segments();
            }
            Map<String, byte[]> catalogue = new TreeMap<>();
            for (String name : CATALOGUE) {
                Unchecked.run(() -> catalogue.put(name, Files.readAllBytes(data.resolve(name))));
            }
            JsonNode state = ask("/state");
            layout = new Layout(
                    extent.layout(),
                    catalogue,
                    state.get("lastEventSequence").longValue(),
                    state.get("stateDigest").asString());
        }
    }

    /**
     * Writes what the archive lacks.
     *
     * @return what notes that the archive has it
     */
    Runnable write(End end, Edits edits) throws IOException {
        boolean isNewLayout = end.layout != archivedLayout;
        for (String name : isNewLayout ? CATALOGUE : List.<String>of()) {
            try (OutputStream out = edits.open(Point.NODE + name, 0)) {
                out.write(end.layout.catalogue.get(name));
            }
        }
        Map<String, Copied> next = new HashMap<>();
        for (NodeExtent.Segment segment : end.segments) {
            Copied copied = archived.get(segment.name());
            if (isNewLayout || copied == null || copied.bytes != segment.usedBytes()) {
                Path file = data.resolve(segment.name());
                // A node that starts again may cut off the end of a recording, and write it anew.
                boolean goesOn = copied != null
                        && copied.bytes <= segment.usedBytes()
                        && copied.equals(describe(file, copied.bytes));
                long from = goesOn ? copied.bytes : 0;
                copied = describe(file, segment.usedBytes());
                edits.copy(Point.NODE + segment.name(), file, from, segment.usedBytes());
            }
            next.put(segment.name(), copied);
        }
        for (String name : archived.keySet()) {
            if (!next.containsKey(name)) {
                edits.remove(Point.NODE + name);
            }
        }
        return () -> {
            archived = next;
            archivedLayout = end.layout;
        };
    }

    private static Copied describe(Path file, long bytes) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(bytes, TAIL_BYTES)];
            in.seek(bytes - tail.length);
            in.readFully(tail);
            CRC32C checksum = new CRC32C();
            checksum.update(tail);
            return new Copied(bytes, checksum.getValue());
        }
    }

    /** Asks everything anew after a failure. */
    void reset() {
        admin = null;
        statusAtExtent = null;
    }

    /** Returns whether all of the venue's nodes are on this machine. */
    boolean hasAllNodes() {
        return hasAllNodes;
    }

    private void findNode() {
        Deployment deployment = Deployment.inForce(folder);
        hasAllNodes = deployment.localNodes(folder).size() == deployment.nodes().size();
        int node = deployment.localNodes(folder).stream()
                .filter(each -> AdminClient.isReady(
                        deployment.admin(Deployment.Admin.NODE, each).toString()))
                .min(Comparator.comparing(each -> !folder.nodeData(each).equals(data)))
                .orElseThrow(() -> new UserError(ExitCode.UNAVAILABLE, "no node of this machine is ready"));
        if (!folder.nodeData(node).equals(data)) {
            // Another node has other bytes under the same names.
            archived = archived.keySet().stream().collect(Collectors.toMap(name -> name, _ -> new Copied(0, 0)));
            layout = null;
        }
        data = folder.nodeData(node);
        admin = deployment.admin(Deployment.Admin.NODE, node).toString();
    }

    private JsonNode ask(String path) {
        return AdminClient.json(admin, path).orElseThrow(() -> unavailable("does not answer " + path));
    }

    private UserError unavailable(String what) {
        return new UserError(ExitCode.UNAVAILABLE, "the node in " + data + " " + what);
    }
}
