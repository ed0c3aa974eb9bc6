package org.calx.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.support.AtomicFile;
import org.calx.view.VenueMirror;

/**
 * A gateway's checkpoint of each instrument's count of trades, which a state image lacks. With it {@code trade_seq} goes on after a start that
 * does not read all events. The file has an event's number, and then a line for each instrument with its id and count after that event.
 *
 * <p>It must read the events before the gateway's view does, on the same thread.
 */
final class TradeCounts implements EventReader, GatewayExtension {
    private static final System.Logger LOG = System.getLogger("org.calx.app");
    private static final long SAVE_EVERY_EVENTS = 100_000;
    private static final long SAVE_EVERY_NS = TimeUnit.MINUTES.toNanos(10);

    private final Path file;
    private final Map<Integer, Long> counts = new HashMap<>();
    private VenueMirror mirror;

    /** The file's event; 0 if there is no file that fits. */
    private long countedAfter;

    private boolean isApplied;
    private long takenSequence;
    private long takenNs;

    /** Written only when the next is taken, so that the log has its event after a power cut and in a backup. */
    private String taken;

    /** Reads the file, if its event is among those from first to last that are recorded. */
    TradeCounts(Path file, long firstEvent, long lastEvent) {
        this.file = file;
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of("0");
            long event = Long.parseLong(lines.getFirst());
            if (event >= firstEvent - 1 && event <= lastEvent) {
                lines.stream()
                        .skip(1)
                        .map(line -> line.split(" "))
                        .forEach(cells -> counts.put(Integer.valueOf(cells[0]), Long.valueOf(cells[1])));
                countedAfter = event;
            }
        } catch (IOException | RuntimeException e) {
            counts.clear();
            LOG.log(System.Logger.Level.WARNING, file + " is passed over: " + e);
        }
        takenSequence = countedAfter;
    }

    /** The event after which it must read; empty if it needs all that are recorded. */
    OptionalLong neededAfter() {
        return countedAfter == 0 ? OptionalLong.empty() : OptionalLong.of(countedAfter);
    }

    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        setView(context.mirror());
    }

    void setView(VenueMirror view) {
        mirror = view;
    }

    @Override
    public void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        if (sequence <= countedAfter) {
            return;
        }
        if (!isApplied && mirror.isReady() && mirror.lastSequence() == sequence - 1) {
            isApplied = true;
            counts.forEach((id, count) ->
                    mirror.listings().byId(id).ifPresent(instrument -> instrument.tape.continueAfter(count)));
        }
        if (event instanceof ExchangeEvent.Trade trade) {
            counts.merge(trade.instrumentId(), 1L, Long::sum);
        } else if (event instanceof ExchangeEvent.InstrumentRemoved removed) {
            counts.remove(removed.instrumentId());
        }
        if (lastOfCommand
                && (sequence - takenSequence >= SAVE_EVERY_EVENTS || timestampNs - takenNs >= SAVE_EVERY_NS)) {
            save();
            takenSequence = sequence;
            takenNs = timestampNs;
            taken = counts.entrySet().stream()
                    .map(count -> count.getKey() + " " + count.getValue() + "\n")
                    .collect(Collectors.joining("", sequence + "\n", ""));
        }
    }

    private void save() {
        try {
            if (taken != null) {
                AtomicFile.write(file, taken, AtomicFile.Sync.NONE);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, file + " cannot be written, so the next start reads all events: " + e);
        }
    }
}
