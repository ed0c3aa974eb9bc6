package org.calx.gateway.internal.binary;

import java.util.ArrayDeque;
import java.util.Queue;
import org.calx.api.client.CommandBatch;
import org.calx.api.client.ExchangeClient;
import org.calx.api.wire.CommandEncoder;

/** Sends claims, takes and releases in order, each on a heartbeat, as soon as the client has room. */
final class NoteSender {
    private final ExchangeClient client;
    private final CommandEncoder encoder = new CommandEncoder(0, 0);
    private final CommandBatch batch = new CommandBatch();
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(Note note, int sessionKey, long detail, long deadlineNs) {}

    NoteSender(ExchangeClient client) {
        this.client = client;
    }

    void add(Note note, int sessionKey, long detail, long nowNs) {
        waiting.add(new Waiting(note, sessionKey, detail, nowNs + Lease.DURATION_NS));
        send();
    }

    void send() {
        while (!waiting.isEmpty()) {
            Waiting next = waiting.element();
            batch.clear();
            // A late claim would end the connection that its client has made elsewhere since.
            batch.add(encoder.buffer(), encoder.heartbeat(0), next.note() != Note.RELEASE);
            try {
                client.sendBatch(batch.with(next.note().subject(next.sessionKey()), next.detail(), next.deadlineNs()));
            } catch (IllegalStateException full) {
                return;
            }
            waiting.remove();
        }
    }
}
