package org.calx.core.engine;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.ApiKeys;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.ApiKey;
import org.calx.model.Privilege;
import org.calx.model.PrivilegeSet;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.internal.Tokens;

/**
 * What every command goes through before and after it is carried out: the log's time is made monotonic, the sender is
 * found, a command that came before gets its first answer again, who must sign has signed, and the answer to a new one is
 * remembered. What is not the sender's own is not remembered either: it could take the place of what is.
 *
 * <p>Queries for an outcome and notes take no place in the window: they change nothing and get a new answer each time.
 */
final class CommandEnvelope {
    private static final long NANOS_PER_MS = 1_000_000;

    private final ExchangeEvents events;
    private final LogClock clock;
    private Senders senders;
    private Sender sender;
    private int senderId;
    private int epoch;
    private long sequence;
    private Privilege privilege;
    private ApiKeys keys;
    private int requestAccountId;
    private long requestToken;
    private long requestDigest;

    CommandEnvelope(ExchangeEvents events, LogClock clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Takes a command in. @return whether to carry it out; if not, it has been answered */
    boolean begin(CommandHeader header) {
        if (!isNew(header) || !admitsCaller(header)) {
            return false;
        }
        boolean isLate = clock.nowNs() >= header.validUntilNs;
        if (isLate) {
            finish(RejectReason.DEADLINE_PASSED, 0);
        }
        return !isLate;
    }

    /** Takes in a new order. The intake checks its deadline, because a late repeat of an accepted order gets that order. */
    boolean beginEntry(CommandHeader header, OrderEntry order) {
        if (!isNew(header) || !admitsCaller(header)) {
            return false;
        }
        if (clock.nowNs() >= header.validUntilNs) {
            order.validUntilNs = Long.MIN_VALUE;
        }
        return isAllowed(sender.actsFor(order.accountId));
    }

    /** Answers the command if its key is no longer live, or if it repeats an accepted request. */
    private boolean admitsCaller(CommandHeader header) {
        if (header.keyToken == Tokens.NONE) {
            return true;
        }
        ApiKey key = keys.findLive(header.keyToken, clock.nowNs() / NANOS_PER_MS);
        if (key == null || !sender.actsFor(key.accountId())) {
            finish(key == null ? RejectReason.UNKNOWN_API_KEY : RejectReason.NOT_AUTHORISED, 0);
            return false;
        }
        return header.requestToken == Tokens.NONE || isNewRequest(header, key.accountId());
    }

    private boolean isNewRequest(CommandHeader header, int accountId) {
        AcceptedRequests.Request earlier = senders.requests().find(accountId, header.requestToken);
        if (earlier == null) {
            requestAccountId = accountId;
            requestToken = header.requestToken;
            requestDigest = header.requestDigest;
        } else if (earlier.digest() == header.requestDigest) {
            finishRepeated(earlier.reference());
        } else {
            finish(RejectReason.DUPLICATE_CLIENT_ORDER_ID, 0);
        }
        return earlier == null;
    }

    private boolean isNew(CommandHeader header) {
        take(header);
        if (!isKnownSender()) {
            return false;
        }
        CommandWindow window = sender.window();
        boolean isNewest = window.isNewest(epoch, sequence);
        int remembered = isNewest ? CommandWindow.NONE : window.find(epoch, sequence);
        if (remembered != CommandWindow.NONE) {
            tell(window.reason(remembered), window.reference(remembered), true);
            return false;
        }
        RejectReason reason = isNewest ? RejectReason.NONE : window.check(epoch, sequence);
        if (reason == RejectReason.NONE) {
            reason = OperatorKeys.verify(senders, sender, header);
        }
        if (reason != RejectReason.NONE) {
            tell(reason, 0, false);
        }
        return reason == RejectReason.NONE;
    }

    /** Begins a step that the log takes by itself, without a command of anybody. @return its log time */
    long beginStep(long timestampNs) {
        long nowNs = clock.advance(timestampNs);
        events.begin(nowNs);
        return nowNs;
    }

    /** Takes in a command that needs a privilege. @return whether to carry it out */
    boolean beginPrivileged(CommandHeader header, Privilege needed) {
        if (!begin(header)) {
            return false;
        }
        privilege = needed;
        return isAllowed(senders.allows(sender, needed));
    }

    /** Takes in a command for an account's orders. @return whether to carry it out */
    boolean beginOrders(CommandHeader header, int accountId) {
        return begin(header) && isAllowed(sender.actsFor(accountId));
    }

    /** Takes in a command that only an account's owner gives, by himself or a gateway. @return whether to carry it out */
    boolean beginOwn(CommandHeader header, int accountId) {
        return begin(header) && isAllowed(sender.isOf(accountId));
    }

    /** Takes in a command of an account's owner, or of a service that was granted a privilege, and returns whether to carry it out. */
    boolean beginOwnOrGranted(CommandHeader header, int accountId, Privilege needed) {
        if (!begin(header)) {
            return false;
        }
        if (sender.isOf(accountId)) {
            return true;
        }
        PrivilegeSet granted = senders.grants().of(senderId);
        privilege = granted != null && granted.contains(needed) ? needed : null;
        return isAllowed(privilege != null);
    }

    /** Takes in a command that cancels an account's orders. @return whether to carry it out */
    boolean beginCancel(CommandHeader header, int accountId) {
        return begin(header) && isAllowed(sender.mayCancelFor(accountId));
    }

    /**
     * Takes in a command that an account gives for itself, or the venue by a privilege. @return whether to carry it out: then
     * {@link #isOfVenue} tells which
     */
    boolean beginProtection(CommandHeader header, int accountId, Privilege ofVenue) {
        if (!begin(header)) {
            return false;
        }
        if (sender.isOf(accountId)) {
            return true;
        }
        privilege = ofVenue;
        return isAllowed(senders.allows(sender, ofVenue));
    }

    /** Whether the command is carried out by a privilege of the venue. */
    boolean isOfVenue() {
        return privilege != null;
    }

    /** Takes in a command that is not for participants. @return whether to carry it out */
    boolean beginService(CommandHeader header) {
        return begin(header) && isAllowed(sender.role() != SenderRole.PARTICIPANT);
    }

    /** Takes in a command by which a service uses an account's allowance. @return whether to carry it out */
    boolean beginAgent(CommandHeader header) {
        return begin(header) && isAllowed(isAgent(sender.senderId()));
    }

    /** Whether accounts can grant this sender an allowance. */
    boolean isAgent(int agentSenderId) {
        Sender agent = senders.find(agentSenderId);
        return agent != null && agent.role() == SenderRole.SERVICE;
    }

    private boolean isAllowed(boolean allowed) {
        if (!allowed) {
            finish(RejectReason.NOT_AUTHORISED, 0);
        }
        return allowed;
    }

    /** Remembers and tells what became of the command. */
    void finish(RejectReason reason, long reference) {
        if (privilege != null && senders.isKeyed() && sender.role().signs()) {
            events.privilegeUsed(senderId, privilege, reason);
        }
        if (requestToken != Tokens.NONE && reason == RejectReason.NONE) {
            senders.requests()
                    .add(requestAccountId, new AcceptedRequests.Request(requestToken, requestDigest, reference));
        }
        sender.window().remember(epoch, sequence, reason, reference);
        tell(reason, reference, false);
    }

    /** Remembers the command as done and tells the order that an earlier one, by its client order id, has made. */
    void finishRepeated(long orderId) {
        sender.window().remember(epoch, sequence, RejectReason.NONE, orderId);
        tell(RejectReason.NONE, orderId, true);
    }

    /** Answers a sender's question for the outcome of another of its commands. */
    void answerQuery(CommandHeader header, int askedEpoch, long askedSequence) {
        take(header);
        if (!isKnownSender()) {
            return;
        }
        CommandWindow window = sender.window();
        int remembered = window.find(askedEpoch, askedSequence);
        if (remembered != CommandWindow.NONE) {
            events.outcomeFound(
                    sender.senderId(),
                    askedEpoch,
                    askedSequence,
                    window.reason(remembered),
                    window.reference(remembered));
        }
        tell(remembered == CommandWindow.NONE ? RejectReason.OUTCOME_UNKNOWN : RejectReason.NONE, 0, false);
    }

    /** Emits a note. Its numbers are not checked, so its result has none: a reader could take them for a command's. */
    void repeatNote(CommandHeader header, int subject, long detail, long firstCommand) {
        take(header);
        epoch = 0;
        sequence = 0;
        if (isKnownSender()) {
            events.batchNoted(senderId, subject, detail, firstCommand);
            tell(RejectReason.NONE, 0, false);
        }
    }

    void logNote(String note) {
        events.noteLogged(senderId, note);
    }

    /** Takes in the command that opens the venue, from a sender that cannot be known yet. */
    void beginOpening(CommandHeader header) {
        take(header);
    }

    /** Makes the opening command's sender the first operator. */
    void open(Venue venue) {
        restore(venue);
        sender = senders.register(senderId, SenderRole.OPERATOR, 0);
    }

    /** Refuses the opening of a venue by a command that nobody can remember. */
    void refuseOpening(RejectReason reason) {
        tell(reason, 0, false);
    }

    boolean isOpen() {
        return senders != null;
    }

    /** The sender of the command. */
    Sender sender() {
        return sender;
    }

    /** The command's log time, never before an earlier command's. */
    long nowNs() {
        return clock.nowNs();
    }

    private void take(CommandHeader header) {
        senderId = header.senderId;
        epoch = header.epoch;
        sequence = header.sequence;
        privilege = null;
        requestToken = Tokens.NONE;
        events.begin(clock.advance(header.timestampNs));
    }

    private boolean isKnownSender() {
        Sender found = senders == null ? null : senders.find(senderId);
        // Storing a reference costs the collector's barrier, and commands come in runs of one sender.
        if (found != sender) {
            sender = found;
        }
        if (sender == null) {
            tell(senders == null ? RejectReason.VENUE_NOT_OPEN : RejectReason.UNKNOWN_SENDER, 0, false);
        }
        return sender != null;
    }

    private void tell(RejectReason reason, long reference, boolean duplicate) {
        events.commandResult(senderId, epoch, sequence, reason, reference, duplicate);
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("envelope");
        clock.writeTo(writer);
    }

    void readFrom(SnapshotReader reader) {
        reader.section("envelope");
        clock.readFrom(reader);
    }

    /** Takes the senders and keys of a snapshot. */
    void restore(Venue venue) {
        senders = venue.senders;
        keys = venue.apiKeys;
    }
}
