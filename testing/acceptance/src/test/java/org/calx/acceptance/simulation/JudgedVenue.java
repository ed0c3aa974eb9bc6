package org.calx.acceptance.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.acceptance.simulator.judge.Judge;
import org.calx.acceptance.simulator.load.RecentTrades;
import org.calx.acceptance.simulator.load.Request;
import org.calx.acceptance.simulator.load.Sent;
import org.calx.acceptance.simulator.log.LogEntry;
import org.calx.acceptance.simulator.tally.Tally;
import org.calx.api.client.CommandLog;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.wire.EventDecoder;
import org.calx.cluster.ReplicatedExchange;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/**
 * An exchange under the simulator's judge, without its cluster and network: every entry is compared with the model and checked for the
 * trading properties. A second replica follows the same log and can be restarted from its snapshot.
 */
final class JudgedVenue implements CommandLog {
    private final Sent sent = new Sent();
    private final List<Request> requests = sent.begin(1, 1);
    private final Judge judge = new Judge(sent, new Tally());
    private final Deque<Consumer<EventReader>> unread = new ArrayDeque<>();
    private final EventDecoder decoder = new EventDecoder();
    private final ReplicatedExchange[] replicas = {new ReplicatedExchange(this::onBatch), follower()};
    private final ExchangeClient client =
            new SequencedClient(1, 1, null, this, new Feed(), () -> 0, Long.MAX_VALUE / 2);
    private long nowNs = 1_785_000_000_000_000_000L;
    private long index;

    /** What a gateway shows. */
    final VenueMirror mirror = new VenueMirror(Detail.ORDERS);

    /** What an operator may correct. */
    final RecentTrades trades = new RecentTrades();

    /** All events so far. */
    final List<ExchangeEvent> events = new ArrayList<>();

    private final class Feed implements EventFeed {
        @Override
        public int poll(EventReader reader, int limit) {
            int count = Math.min(limit, unread.size());
            for (int i = 0; i < count; i++) {
                unread.remove().accept(reader);
            }
            return count;
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private ReplicatedExchange follower() {
        return new ReplicatedExchange((buffer, length, first, last) -> judge.onBatch(1, buffer, length));
    }

    private void onBatch(DirectBuffer buffer, int length, long first, long last) {
        judge.onBatch(0, buffer, length);

        decoder.decode(buffer, 0, length, 0, (sequence, timestampNs, lastOfCommand, event) -> {
            events.add(event);
            trades.see(event, timestampNs);
            unread.add(reader -> reader.onEvent(sequence, timestampNs, lastOfCommand, event));
            mirror.onEvent(sequence, timestampNs, lastOfCommand, event);
        });
    }

    /** Carries out a command; what it leaves to the timer stays due. */
    ExchangeEvent.CommandResult send(Request request) {
        requests.add(request);
        var outcome = request.send(client);
        while (!outcome.isDone()) {
            client.poll();
        }
        return (ExchangeEvent.CommandResult) events.getLast();
    }

    /** Fires the timer until nothing is due. */
    void finish() {
        while (replicas[0].nextTimerNs() <= nowNs) {
            carryOut(new LogEntry(1, nowNs, new byte[1]));
        }
    }

    void pass(long durationNs) {
        nowNs += durationNs;
    }

    /** Audits the exchange, and replaces the follower by one that has read its snapshot. */
    void restartFollower() {
        replicas[0].audit();
        TextSnapshotWriter snapshot = new TextSnapshotWriter();
        replicas[1].writeTo(snapshot);
        replicas[1] = follower();
        replicas[1].readFrom(new TextSnapshotReader(snapshot.text()));
        for (int id = 0; id < replicas.length; id++) {
            judge.compareState(id, index, replicas[id].stateDigest());
        }
    }

    Judge judge() {
        return judge;
    }

    @Override
    public boolean offer(DirectBuffer buffer, int offset, int length) {
        byte[] payload = new byte[length];
        buffer.getBytes(offset, payload);
        carryOut(new LogEntry(1, nowNs, payload));
        return true;
    }

    private void carryOut(LogEntry entry) {
        index++;
        for (int id = 0; id < replicas.length; id++) {
            judge.beforeEntry(id, index, entry);
            if (entry.isTimer()) {
                replicas[id].onTimer(nowNs);
            } else {
                replicas[id].onMessage(nowNs, new UnsafeBuffer(entry.payload()), 0, entry.payload().length);
            }
            judge.afterEntry(id, index, replicas[id]);
        }
    }
}
