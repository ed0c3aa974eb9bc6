package org.calx.venue.site;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.cluster.FolderInUseException;
import org.calx.cluster.LoggedCommand;
import org.calx.cluster.StoppedNode;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.Restore;
import tools.jackson.databind.json.JsonMapper;

/** The commands that the old site's log has after the fork. Heartbeats and the like, and repeats of earlier commands, are left out. */
public final class LostCommands {
    /**
     * One lost command.
     *
     * @param event number of its last event at the old site; the new site has given that number to another
     * @param command its name in the catalogue
     * @param result {@code NONE} if it was done, else the reason of its rejection
     * @param reference the order id that it made or touched
     * @param committed true if the old site has published its result. Otherwise it was only in this node's log, and may have been answered by another
     *     node or in the node's last milliseconds
     * @param events all that it did
     */
    public record Lost(
            long event,
            String time,
            String command,
            int senderId,
            int epoch,
            long sequence,
            String result,
            long reference,
            boolean committed,
            List<Map<String, Object>> events) {
        /** As one line of JSON. */
        public String json() {
            return JsonMapper.shared().writeValueAsString(this);
        }

        /** As one line of text. */
        public String line() {
            return "%s event %d %s of sender %d (epoch %d, number %d): %s%s%s"
                    .formatted(
                            time,
                            event,
                            command,
                            senderId,
                            epoch,
                            sequence,
                            "NONE".equals(result) ? "done" : "rejected, " + result,
                            reference == 0 ? "" : ", reference " + reference,
                            committed ? "" : "; its answer may not have been sent");
        }
    }

    private LostCommands() {}

    /**
     * Passes on the commands that matter. Internal: not a supported API.
     *
     * @param lastRecorded the last event that is known to be committed
     */
    public static Consumer<LoggedCommand> filter(long lastRecorded, Consumer<Lost> lost) {
        return command -> {
            if (!command.header().isHousekeeping()
                    && command.events().getLast() instanceof ExchangeEvent.CommandResult result
                    && !result.duplicate()) {
                List<Map<String, Object>> events = new ArrayList<>();
                command.events().subList(0, command.events().size() - 1).forEach(event -> events.add(fields(event)));
                lost.accept(new Lost(
                        command.lastEvent(),
                        Instant.EPOCH.plusNanos(command.timestampNs()).toString(),
                        command.header().name(),
                        result.senderId(),
                        result.epoch(),
                        result.sequence(),
                        result.reason().name(),
                        result.reference(),
                        command.lastEvent() <= lastRecorded,
                        events));
            }
        };
    }

    private static Map<String, Object> fields(ExchangeEvent event) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(event.getClass().getSimpleName(), event);
        return fields;
    }

    /**
     * Reads the stopped old site's log.
     *
     * @param digest the promoted site's at the fork, which proves that both had the same history until then
     * @throws UserError if a node runs, or the log does not have that state
     */
    public static void read(VenueFolder old, long forkEvent, String digest, Consumer<Lost> lost) {
        try {
            Path longest = old.allNodeData().stream()
                    .map(data -> Map.entry(data, lastRecorded(data)))
                    .max(Comparator.comparingLong(Map.Entry::getValue))
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, old.path() + " has no node's data"))
                    .getKey();
            try (StoppedNode node = StoppedNode.open(longest)) {
                List<String> digests = Restore.digestsAt(node, forkEvent);
                if (digests.stream().noneMatch(digest::equalsIgnoreCase)) {
                    throw new UserError(
                            ExitCode.FAILED,
                            "%s has digest %s at event %d, not %s, so it is not the log that the other site took over"
                                    .formatted(longest, digests.getFirst(), forkEvent, digest));
                }
                node.commandsAfter(forkEvent, filter(node.lastRecordedEvent(), lost));
            }
        } catch (FolderInUseException e) {
            throw new UserError(ExitCode.CONFLICT, "a node of " + old.path() + " is running; stop it first", e);
        }
    }

    private static long lastRecorded(Path data) {
        try (StoppedNode node = StoppedNode.open(data)) {
            return node.lastRecordedEvent();
        }
    }
}
