package org.calx.gateway.internal.binary;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.calx.api.client.CommandBatch;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.gateway.session.Shares;
import org.calx.view.InstrumentView;

/** What the connections of one gateway share. Only on the loop's thread. */
final class Host {
    private static final int OUTPUT_PART_OF_HEAP = 16;

    final RpcContext context;
    final Dispatcher dispatcher;
    final LongSupplier clock;
    final Journal reportJournal;
    final Journal feedJournal;
    final Reports reports;
    final Feed feed;
    final SessionLog sessions;
    final Lease lease;
    final NoteSender notes;
    final RequestEncoder encoder;
    final UnknownFields unknownFields = new UnknownFields();
    final CommandBatch batch = new CommandBatch();
    final List<Peer> peers = new ArrayList<>();

    /** The memory for snapshots that clients have not read yet. */
    final Shares output = new Shares(Runtime.getRuntime().maxMemory() / OUTPUT_PART_OF_HEAP);

    /** The time of this round. */
    long nowNs;

    /** No book is written into a snapshot before this, by {@link System#nanoTime}. */
    long nextSnapshotNs = System.nanoTime();

    Host(RpcContext context, Dispatcher dispatcher, long historyBytes, LongSupplier clock) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.clock = clock;
        nowNs = clock.getAsLong();
        encoder = new RequestEncoder(context.mirror());
        reportJournal = new Journal(historyBytes);
        feedJournal = new Journal(historyBytes);
        reports = new Reports(reportJournal);
        feed = new Feed(feedJournal, context.mirror().listings(), this::onInstrument);
        sessions = new SessionLog(context.mirror(), context.client().senderId(), reports, reportJournal);
        lease = new Lease(context.client(), nowNs);
        notes = new NoteSender(context.client());
    }

    private void onInstrument(InstrumentView instrument) {
        for (Peer peer : peers) {
            if (peer instanceof OrderPeer orders) {
                orders.onInstrument(instrument);
            }
        }
    }

    /** Called after the view has read the event. */
    void onEvent(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {
        boolean isStarted = reportJournal.isStarted();
        if (isStarted) {
            reports.onEvent(sequence, timestampNs, event);
            if (lastOfCommand) {
                reports.releaseAccepted();
            }
            feed.onEvent(sequence, timestampNs, lastOfCommand, event);
        }
        if (event instanceof ExchangeEvent.CommandResult result) {
            sessions.onResult(sequence, result);
        } else if (event instanceof ExchangeEvent.BatchNoted note) {
            sessions.onNote(note.senderId(), note);
        }
        if (isStarted && !reports.holdsAccepted()) {
            reportJournal.advance(Reports.sequenceAfter(sequence));
        } else if (!isStarted && lastOfCommand && context.mirror().isReady()) {
            reportJournal.start(Reports.sequenceAfter(sequence));
            feed.start(sequence);
        }
    }
}
