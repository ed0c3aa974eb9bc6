package org.calx.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.EventDecoder;

/** Pairs commands of a replayed log with their events. */
final class CommandTrace implements EventSink {
    private final Consumer<LoggedCommand> commands;
    private final EventDecoder decoder = new EventDecoder();
    private final List<ExchangeEvent> events = new ArrayList<>();
    private LoggedCommand.Header command;
    private long timestampNs;
    private long lastEvent;

    CommandTrace(Consumer<LoggedCommand> commands) {
        this.commands = commands;
    }

    /** The following events are this command's. @param next null to ignore them */
    void begin(LoggedCommand.Header next) {
        command = next;
        events.clear();
    }

    @Override
    public void onBatch(DirectBuffer buffer, int length, long firstSequence, long lastSequence) {
        if (command != null) {
            decoder.decode(buffer, 0, length, firstSequence - 1, (sequence, atNs, _, event) -> {
                events.add(event);
                timestampNs = atNs;
                lastEvent = sequence;
            });
        }
    }

    /** Passes the command on, unless the exchange has ignored it. */
    void end() {
        if (!events.isEmpty()) {
            commands.accept(new LoggedCommand(command, timestampNs, lastEvent, List.copyOf(events)));
        }
    }
}
