package org.calx.gateway.internal.binary;

import org.agrona.collections.Int2ObjectHashMap;
import org.calx.api.client.CommandBatch;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.BatchNoted;
import org.calx.api.event.ExchangeEvent.CommandResult;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.sdk.binary.LogoutReason;
import org.calx.view.VenueMirror;

/** Follows all gateways' notes in the event stream, and so knows each session's holder and the answer to each request. */
final class SessionLog {
    private final VenueMirror mirror;
    private final int ownSenderId;
    private final Reports reports;
    private final Journal journal;
    private final Int2ObjectHashMap<SessionState> sessions = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Sender> senders = new Int2ObjectHashMap<>();

    /** A gateway's latest batch. Its commands reach the log in order, so one is enough. */
    private static final class Sender {
        /** A {@link BatchNoted}, or before protocol version 13 a {@link CommandResult}. */
        ExchangeEvent waitingNote;

        long gateway;
        long firstCommand;
        int subject;
        long detail;
    }

    SessionLog(VenueMirror mirror, int ownSenderId, Reports reports, Journal journal) {
        this.mirror = mirror;
        this.ownSenderId = ownSenderId;
        this.reports = reports;
        this.journal = journal;
    }

    SessionState session(int key) {
        return sessions.computeIfAbsent(key, SessionState::new);
    }

    void onNote(int senderId, ExchangeEvent note) {
        Sender sender = senders.get(senderId);
        if (sender == null && isGateway(senderId)) {
            sender = new Sender();
            senders.put(senderId, sender);
        }
        if (sender != null) {
            sender.waitingNote = note;
        }
    }

    void onResult(long eventSequence, CommandResult result) {
        Sender sender = senders.get(result.senderId());
        if (CommandBatch.isNote(result)) {
            onNote(result.senderId(), result);
        } else if (sender != null && result.sequence() > 0) {
            boolean isNew = sender.waitingNote != null && begin(sender, result);
            long index = result.sequence() - sender.firstCommand;
            if (sender.gateway != SessionState.gateway(result) || index < 0) {
                return;
            }
            Note note = Note.ofSubject(sender.subject);
            if (note == Note.REQUESTS && index < Note.countOrSerial(sender.detail)) {
                onAnswer(sender, Note.request(sender.detail) + index, result);
            } else if (note != Note.REQUESTS && isNew && !result.duplicate()) {
                onControl(sender, note, eventSequence, result);
            }
        }
    }

    /** Until its state image is complete, a gateway knows no roles. */
    private boolean isGateway(int senderId) {
        return mirror.senders()
                .find(senderId)
                .map(sender -> sender.role() == SenderRole.GATEWAY)
                .orElse(!mirror.isReady());
    }

    /** Starts the batch of the waiting note, unless it is a resend of an earlier one. */
    private static boolean begin(Sender sender, CommandResult first) {
        ExchangeEvent note = sender.waitingNote;
        sender.waitingNote = null;
        long gateway = SessionState.gateway(first);
        boolean isLater =
                gateway > sender.gateway || gateway == sender.gateway && first.sequence() > sender.firstCommand;
        if (isLater && note instanceof BatchNoted noted && noted.firstCommand() == first.sequence()) {
            sender.subject = noted.subject();
            sender.detail = noted.detail();
        } else if (isLater && note instanceof CommandResult query && CommandBatch.isFirst(query, first)) {
            sender.subject = CommandBatch.subject(query);
            sender.detail = CommandBatch.detail(query);
        } else {
            return false;
        }
        sender.gateway = gateway;
        sender.firstCommand = first.sequence();
        return true;
    }

    private void onAnswer(Sender sender, long request, CommandResult result) {
        SessionState session = session(Note.sessionKeyOf(sender.subject));
        if (!session.acceptsRequestsOf(sender.gateway) || request <= session.lastRequest) {
            return;
        }
        session.lastRequest = request;
        if (journal.isStarted()) {
            reports.answer(Note.accountId(session.key), Note.session(session.key), request, result);
        }
        if (session.peer != null) {
            session.peer.onAnswered(request);
        }
    }

    private void onControl(Sender sender, Note note, long eventSequence, CommandResult result) {
        SessionState session = session(Note.sessionKeyOf(sender.subject));
        int serial = Note.countOrSerial(sender.detail);
        OrderPeer peer = session.peer;
        boolean isOwn = peer != null && result.senderId() == ownSenderId && peer.serial() == serial;
        if (result.reason() != RejectReason.NONE) {
            if (isOwn) {
                peer.logout(LogoutReason.RETRY, "the logon did not reach the exchange in time");
            }
        } else if (note == Note.RELEASE) {
            session.release(sender.gateway, serial);
        } else if (note == Note.CLAIM) {
            session.claim(sender.gateway, serial);
            if (peer != null) {
                peer.onClaim(isOwn);
            }
        } else if (session.take(sender.gateway, serial)) {
            if (Note.request(sender.detail) != 0) {
                session.lastRequest = 0;
                session.resetSequence = Reports.sequenceAfter(eventSequence);
            }
            if (isOwn) {
                peer.onTaken();
            }
        }
    }
}
