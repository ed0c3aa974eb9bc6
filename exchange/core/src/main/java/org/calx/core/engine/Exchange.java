package org.calx.core.engine;

import java.util.List;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.liveness.Periods;
import org.calx.core.margin.Backlog;
import org.calx.core.snapshot.MemorySnapshot;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.core.snapshot.StateDigest;
import org.calx.core.trading.Amendments;
import org.calx.core.trading.OrderEntry;
import org.calx.core.trading.QuoteEntry;
import org.calx.model.CapacityUse;
import org.calx.model.CurvePrice;
import org.calx.model.OperatorCommand;
import org.calx.model.ParameterSet;
import org.calx.model.Privilege;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SessionEnd;
import org.calx.model.VenueLimits;

/**
 * The one door into the exchange: every command is a method, those of operators one, and nothing else changes state.
 *
 * <p>A command goes through the envelope (log time, sender, seen before?), is refused with one {@link RejectReason} or
 * done whole, and ends with {@link ExchangeEvents#commandResult}. A refused command changes nothing but the memory of
 * having been refused. Arguments come from the log, so that the same log gives the same events and the same
 * {@link #stateDigest} everywhere.
 *
 * <p>One thread calls it. A broken invariant throws, and an exchange that has thrown must not be used again.
 */
public final class Exchange {
    private final ExchangeEvents events;
    final LogClock clock = new LogClock();
    private final CommandEnvelope envelope;
    private final AccountDesk accountDesk;
    private final int step;

    // From the opening of the venue on.
    Venue venue;
    private Amendments amendments;
    private Approvals approvals;
    private OperatorDesk desk;
    private LivenessDesk liveness;
    private StateImage image;
    private Invariants invariants;

    /** An exchange whose venue has not been opened. */
    public Exchange(ExchangeEvents events) {
        this(events, Backlog.STEP);
    }

    /** One that counts so many positions and orders anew in one command. */
    public Exchange(ExchangeEvents events, int step) {
        this.events = events;
        this.step = step;
        envelope = new CommandEnvelope(events, clock);
        accountDesk = new AccountDesk(envelope, this::finish);
    }

    /** Enters an order: checked, reserved, accepted, matched; each fill cleared at once; the rest rests or ends. */
    public void submitOrder(CommandHeader header, OrderEntry order) {
        if (envelope.beginEntry(header, order)) {
            RejectReason reason = venue.trading.intake().enter(header.senderId, order, envelope.nowNs());
            if (venue.trading.intake().isRepeated()) {
                envelope.finishRepeated(venue.trading.intake().orderId());
            } else {
                finish(reason, venue.trading.intake().orderId());
            }
        }
    }

    /** Changes price and whole quantity (fills included); keeps priority when only the quantity goes down. */
    public void amendOrder(CommandHeader header, int accountId, long orderId, long priceTicks, long quantityLots) {
        amendUntil(header, accountId, orderId, priceTicks, quantityLots, false, Long.MAX_VALUE);
    }

    /** The same, but refused if the order would then trade at once. */
    public void amendPostOnly(CommandHeader header, int accountId, long orderId, long priceTicks, long quantityLots) {
        amendUntil(header, accountId, orderId, priceTicks, quantityLots, true, Long.MAX_VALUE);
    }

    /** Either of the two, but rejected from a log time on. */
    public void amendUntil(
            CommandHeader header, int accountId, long orderId, long ticks, long lots, boolean postOnly, long untilNs) {
        if (envelope.beginOrders(header, accountId)) {
            finish(amendments.amend(accountId, orderId, ticks, lots, postOnly, untilNs, envelope.nowNs()), orderId);
        }
    }

    /** Cancels a working order. */
    public void cancelOrder(CommandHeader header, int accountId, long orderId) {
        if (envelope.beginCancel(header, accountId)) {
            finish(venue.trading.removal().cancel(accountId, orderId), orderId);
        }
    }

    /** Cancels an account's working orders in one instrument, or in all for instrument 0, oldest first. */
    public void massCancel(CommandHeader header, int accountId, int instrumentId) {
        if (envelope.beginCancel(header, accountId)) {
            finish(venue.trading.removal().massCancel(accountId, instrumentId));
        }
    }

    /** Replaces quotes in place; each is answered by itself, and what is refused leaves the others standing. */
    public void massQuote(CommandHeader header, QuoteEntry quotes) {
        if (envelope.beginOrders(header, quotes.accountId())) {
            finish(venue.trading.massQuotes().replace(header.senderId, quotes, envelope.nowNs()));
        }
    }

    /** Where accounts are protected, and trade beside the book. */
    public AccountDesk accountDesk() {
        return accountDesk;
    }

    /**
     * Begins a session: orders entered in it are cancelled when its client is gone.
     *
     * @param number from 1 to 2^48 − 1, the sender's own and never used by it before
     * @param graceNs how long they outlive a connection that broke, at most {@link Periods#MAX_GRACE_NS}
     */
    public void openSession(CommandHeader header, int accountId, long number, long graceNs) {
        if (envelope.beginOrders(header, accountId)) {
            finish(liveness.open(header, accountId, number, graceNs, envelope.nowNs()), liveness.sessionId());
        }
    }

    /** Goes on with a session, of this sender or of another, under a new number; its orders go with it. */
    public void resumeSession(CommandHeader header, int accountId, long number, long sessionId) {
        if (envelope.beginOrders(header, accountId)) {
            finish(liveness.resume(header, accountId, number, sessionId, envelope.nowNs()), liveness.sessionId());
        }
    }

    /** Reports that a session of this sender is over, and how. */
    public void endSession(CommandHeader header, long number, SessionEnd how) {
        if (envelope.begin(header)) {
            finish(liveness.end(header, number, how, envelope.nowNs()));
        }
    }

    /** Says that the sender is there, and with it the clients of all its sessions. */
    public void heartbeat(CommandHeader header) {
        if (envelope.begin(header)) {
            liveness.heard(header, envelope.nowNs());
            finish(RejectReason.NONE);
        }
    }

    /**
     * Sets an account's countdown: unless it is set again before it has run down, all of the account's orders are cancelled.
     *
     * @param durationNs from {@link Periods#MIN_COUNTDOWN_NS} to {@link Periods#MAX_COUNTDOWN_NS}, or 0 for none
     */
    public void cancelAllAfter(CommandHeader header, int accountId, long durationNs) {
        if (envelope.beginOrders(header, accountId)) {
            finish(liveness.setCountdown(accountId, durationNs, envelope.nowNs()));
        }
    }

    /** Says whether, and with which grace, connections that sign in for an account begin a session by themselves. */
    public void setCancelOnDisconnect(CommandHeader header, int accountId, boolean enabled, long graceNs) {
        if (envelope.beginOrders(header, accountId)) {
            finish(liveness.setDefault(accountId, enabled, graceNs));
        }
    }

    /** Log time at which {@link #onTimer} is wanted next, {@link Long#MAX_VALUE} for never. */
    public long nextTimerNs() {
        return venue == null ? Long.MAX_VALUE : clock.timestampAt(venue.nextStepNs(clock.nowNs()));
    }

    /** The log's timer: carries out a bounded part of what is due. Changes and says nothing if nothing is. */
    public void onTimer(long timestampNs) {
        if (timestampNs < nextTimerNs()) {
            return;
        }
        int steps = TimerSteps.run(venue, liveness, desk.auctions(), envelope.beginStep(timestampNs));
        if (steps > 0) {
            invariants.checkTouched();
            events.timerFired(steps);
        }
    }

    /** The log has a new leader: whoever could not be heard in between has as long again. Says nothing. */
    public void onNewLeader(long timestampNs) {
        if (venue != null) {
            venue.liveness.restartPeriods(clock.beginTerm(timestampNs));
        }
    }

    /** Opens the venue: the first command of a log. Its sender is the first operator. */
    public void openVenue(CommandHeader header, VenueLimits limits) {
        if (envelope.isOpen()) {
            if (envelope.beginPrivileged(header, Privilege.OPEN_VENUE)) {
                finish(RejectReason.VENUE_ALREADY_OPEN);
            }
            return;
        }
        envelope.beginOpening(header);
        RejectReason reason = LimitRows.check(limits);
        if (reason != RejectReason.NONE) {
            envelope.refuseOpening(reason);
            return;
        }
        open(limits);
        envelope.open(venue);
        events.venueOpened(header.senderId, limits);
        finish(RejectReason.NONE);
    }

    private void open(VenueLimits limits) {
        venue = new Venue(limits, events, step, clock::nowNs);
        clock.follow(venue.protocol);
        invariants = new Invariants(venue);
        amendments = venue.trading.amendments();
        approvals = new Approvals(venue);
        desk = new OperatorDesk(venue);
        liveness = new LivenessDesk(venue);
        image = new StateImage(venue);
        accountDesk.open(venue, liveness, desk.auctions());
    }

    /** Executes an operator's command. While it waits for a second operator, the result's reference is minus the proposal's number. */
    public void operate(CommandHeader header, OperatorCommand command) {
        if (!envelope.beginPrivileged(header, command.privilege())) {
            return;
        }
        RejectReason reason = approvals.admit(envelope.sender(), command, envelope.nowNs());
        if (reason == RejectReason.NONE && approvals.waitingId() == 0) {
            reason = desk.carryOut(envelope.sender(), command, envelope.nowNs());
        }
        finish(reason, -approvals.waitingId());
    }

    private void growIfRaised() {
        if (venue.growth.isPending()) {
            int oldMaxInstruments = venue.limits.maxInstruments();
            MemorySnapshot snapshot = new MemorySnapshot();
            writeTo(snapshot);
            open(Growth.PLACEHOLDER);
            venue = null;
            readFrom(snapshot);
            venue.trading.renumberTriggers(oldMaxInstruments);
        }
    }

    /** Sets an instrument's mark, in micros per unit. */
    public void setMark(CommandHeader header, int instrumentId, long markMicros) {
        if (envelope.beginPrivileged(header, Privilege.SET_MARK)) {
            finish(venue.marks.set(instrumentId, markMicros, envelope.nowNs()));
        }
    }

    /** Sets an instrument's mark and its next daily settlement price, each with its evidence. */
    public void setCurveMark(CommandHeader header, int instrumentId, CurvePrice mark, CurvePrice settlement) {
        if (envelope.beginPrivileged(header, Privilege.SET_MARK)) {
            finish(venue.marks.set(instrumentId, mark, settlement, envelope.nowNs()));
        }
    }

    /** Sets an instrument's risk array: the loss of one long lot in each of 16 scenarios, in micros. */
    public void setRiskArray(CommandHeader header, int instrumentId, long version, long[] lossMicrosPerLot) {
        if (envelope.beginPrivileged(header, Privilege.SET_RISK_ARRAY)) {
            finish(desk.setRiskArray(instrumentId, version, lossMicrosPerLot));
        }
    }

    /** Has recorded events kept for the sender: those after a number, for so long in log time, 0 for not any more. */
    public void retainEvents(CommandHeader header, long afterSequence, long durationNs) {
        if (envelope.beginService(header)) {
            finish(venue.retainedEvents.retain(header.senderId, afterSequence, durationNs, envelope.nowNs()));
        }
    }

    /** Asks what became of another command of the same sender. Takes no place in the window of commands. */
    public void queryOutcome(CommandHeader header, int epoch, long sequence) {
        envelope.answerQuery(header, epoch, sequence);
    }

    /** Asks for a state image in the event stream; participants may not. */
    public void requestImage(CommandHeader header) {
        if (envelope.beginService(header)) {
            image.request();
            finish(RejectReason.NONE);
        }
    }

    /** Refuses a command that the venue's protocol version does not have; what it asks for need not be known. */
    public void refuseLater(CommandHeader header) {
        if (envelope.begin(header)) {
            finish(RejectReason.LATER_PROTOCOL_VERSION);
        }
    }

    private void finish(RejectReason reason) {
        finish(reason, 0);
    }

    /** Ends a command that was carried out or refused; a slice of a running image goes before its result. */
    private void finish(RejectReason reason, long reference) {
        venue.trading.endCommand(envelope.nowNs());
        venue.endCommand();
        image.advance();
        invariants.checkTouched();
        envelope.finish(reason, reason == RejectReason.NONE ? reference : 0);
        growIfRaised();
    }

    /** Emits a whole state image outside any command: for tools, on an exchange that executes nothing more. */
    public void tellState() {
        if (venue != null) {
            events.begin(envelope.nowNs());
            image.tellWhole();
        }
    }

    /** Visits all margins before and after a set of parameters, or returns why it cannot apply. Do not use this exchange afterwards. */
    public RejectReason preview(ParameterSet set, MarginVisitor before, MarginVisitor after) {
        return venue == null
                ? RejectReason.VENUE_NOT_OPEN
                : new ParameterPreview(venue, desk.parameters()).run(set, before, after);
    }

    /** Tries out a member's default. This exchange must not be used afterwards. */
    public DefaultDrill.Answer drill(DefaultDrill.Question question) {
        return new DefaultDrill(venue).run(question);
    }

    /**
     * Checks every invariant of the whole state from scratch. @return how many were checked
     *
     * @throws IllegalStateException if one is broken: the node must stop
     */
    public long audit() {
        return venue == null ? 0 : invariants.auditAll();
    }

    /** Invariants checked after commands since this exchange was made. */
    public long invariantsChecked() {
        return invariants == null ? 0 : invariants.checked();
    }

    /** The version of its protocol that the venue is at. */
    public ProtocolVersion protocolVersion() {
        return venue == null ? ProtocolVersion.FIRST : venue.protocol.version();
    }

    /** How full each table is; empty before the venue opens. */
    public List<CapacityUse> capacities() {
        return Capacities.of(venue);
    }

    /** The least number after which a sender still needs all events, {@link Long#MAX_VALUE} if none needs any. */
    public long retainedAfter() {
        return venue == null ? Long.MAX_VALUE : venue.retainedEvents.leastAfter(envelope.nowNs());
    }

    /** Writes everything that shapes later events. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("exchange");
        envelope.writeTo(writer);
        writer.writeInt(venue == null ? 0 : venue.protocol.version().number());
        if (venue != null) {
            venue.writeTo(writer);
            image.writeTo(writer, venue.protocol.version());
            clock.writeTimestamp(writer);
        }
        writer.section("end");
    }

    /** Reads a snapshot of a version that this build knows into this exchange, whose venue has not been opened. */
    public void readFrom(SnapshotReader reader) {
        if (venue != null) {
            throw new IllegalStateException("a snapshot can be read into a new exchange only");
        }
        reader.section("exchange");
        envelope.readFrom(reader);
        int version = reader.readInt();
        if (version != 0) {
            ProtocolVersion known = ProtocolVersion.of(version);
            open(LimitRows.read(reader));
            venue.protocol.restore(known);
            venue.readFrom(reader);
            envelope.restore(venue);
            image.readFrom(reader, known);
            clock.readTimestamp(reader);
        }
        reader.section("end");
    }

    /** Digest of the whole state: equal on every replica after the same command. */
    public long stateDigest() {
        return StateDigest.of(this::writeTo);
    }
}
