package org.calx.core.defaults;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjIntConsumer;
import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingBounds;
import org.calx.model.Currency;
import org.calx.model.MarginCallStatus;
import org.calx.model.RejectReason;

/**
 * Accounts that have less than they must hold are called to cover it in a time that the venue sets. A call stands until equity covers the
 * requirement, which is looked at whenever a command has touched either; past its deadline it is missed, once. All times are venue time.
 */
public final class MarginCalls {
    /** Accounts looked at, or deadlines reached, in one step of the log's timer. */
    static final int STEP = 256;

    private static final int NOBODY = 0;
    private static final Comparator<Call> BY_DEADLINE =
            Comparator.comparingLong(Call::dueNs).thenComparingInt(Call::key);

    private final Accounts accounts;
    private final Clearing clearing;
    private final ExchangeEvents events;
    private final LongUnaryOperator venueTimeNs;
    private final Map<Integer, Call> standing = new TreeMap<>();

    /** Keys of the calls that stand: orders ask here, without making an object. */
    private final BitSet called = new BitSet();

    private final TreeSet<Call> waiting = new TreeSet<>(BY_DEADLINE);
    private final ObjIntConsumer<Currency> meetIfCovered = this::meetIfCovered;
    private long durationNs;
    private int next = NOBODY;

    /** What an account lacked when it was called, and until when it has to cover it. */
    private record Call(int accountId, Currency currency, long amountMicros, long issuedNs, long dueNs) {
        int key() {
            return MarginCalls.key(accountId, currency);
        }
    }

    /** @param venueTimeNs the venue time at a log time */
    public MarginCalls(Accounts accounts, Clearing clearing, ExchangeEvents events, LongUnaryOperator venueTimeNs) {
        this.accounts = accounts;
        this.clearing = clearing;
        this.events = events;
        this.venueTimeNs = venueTimeNs;
    }

    private static int key(int accountId, Currency currency) {
        return accountId * Currency.count() + currency.ordinal();
    }

    /** Sets how long calls give from now on; 0 for no further calls. */
    public RejectReason setTime(long newDurationNs) {
        if (newDurationNs < 0 || newDurationNs > ClearingBounds.MAX_CALL_NS) {
            return RejectReason.INVALID_PARAMETER;
        }
        durationNs = newDurationNs;
        next = areMade() ? next : NOBODY;
        events.marginCallTimeSet(durationNs);
        return RejectReason.NONE;
    }

    /** Whether accounts are called. */
    public boolean areMade() {
        return durationNs != 0;
    }

    /** Calls an account at once, or begins to look at all for {@code 0}. */
    public RejectReason call(int accountId, long nowNs) {
        if (accountId != NOBODY && !accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!areMade()) {
            return RejectReason.NO_CALL_TIME;
        }
        if (accountId == NOBODY) {
            callAll();
            return RejectReason.NONE;
        }
        return look(accountId, nowNs) ? RejectReason.NONE : RejectReason.MARGIN_COVERED;
    }

    /** Begins to look at all accounts, which the log's timer goes on with. */
    public void callAll() {
        next = areMade() ? 1 : NOBODY;
    }

    /** Whether there are accounts left to look at. */
    public boolean isLooking() {
        return next != NOBODY;
    }

    /** The next deadline, {@link Long#MAX_VALUE} for none. */
    public long nextDueNs() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueNs();
    }

    /** Reaches the deadlines that are due, or else looks at the next accounts. @return how many */
    public int step(long nowNs) {
        int done = 0;
        if (!waiting.isEmpty()) {
            long venueNs = venueTimeNs.applyAsLong(nowNs);
            for (; done < STEP && nextDueNs() <= venueNs; done++) {
                tell(waiting.pollFirst(), MarginCallStatus.MISSED);
            }
        }
        return done != 0 ? done : lookAtNext(nowNs);
    }

    /** Looks at the next accounts without reaching any deadline, and returns how many. */
    public int lookAtNext(long nowNs) {
        int done = 0;
        for (; done < STEP && next != NOBODY; done++) {
            if (accounts.exists(next)) {
                look(next, nowNs);
            }
            next = next < accounts.highestId() ? next + 1 : NOBODY;
        }
        return done;
    }

    /** Gives each waiting call back the time that it has lost to an outage between two log times. */
    public void postpone(long fromNs, long toNs) {
        for (Call call : List.copyOf(waiting)) {
            long lostNs = venueTimeNs.applyAsLong(toNs) - Math.max(venueTimeNs.applyAsLong(fromNs), call.issuedNs());
            if (lostNs > 0) {
                waiting.remove(call);
                issue(new Call(
                        call.accountId(),
                        call.currency(),
                        call.amountMicros(),
                        call.issuedNs(),
                        call.dueNs() + lostNs));
            }
        }
    }

    /** Calls the account for what it lacks. A call that stands grows with it and keeps its deadline. @return whether it lacks anything */
    private boolean look(int accountId, long nowNs) {
        boolean lacks = false;
        for (int code = 0; code < Currency.count(); code++) {
            Currency currency = Currency.of(code);
            long missing = clearing.missingMicros(accountId, currency);
            lacks |= missing > 0;
            Call before = standing.get(key(accountId, currency));
            if (missing > 0 && before == null) {
                long issuedNs = venueTimeNs.applyAsLong(nowNs);
                issue(new Call(accountId, currency, missing, issuedNs, Math.addExact(issuedNs, durationNs)));
            } else if (before != null && missing > before.amountMicros() && waiting.remove(before)) {
                issue(new Call(accountId, currency, missing, before.issuedNs(), before.dueNs()));
            }
        }
        return lacks;
    }

    private void issue(Call call) {
        put(call);
        waiting.add(call);
        tell(call, MarginCallStatus.ISSUED);
    }

    private void put(Call call) {
        standing.put(call.key(), call);
        called.set(call.key());
    }

    /** Ends the calls that are met by what the command at hand has touched. */
    public void endCommand() {
        if (!standing.isEmpty()) {
            clearing.forEachTouched(meetIfCovered);
        }
    }

    private void meetIfCovered(Currency currency, int accountId) {
        int key = key(accountId, currency);
        if (called.get(key) && !clearing.isStale(accountId) && clearing.missingMicros(accountId, currency) <= 0) {
            Call call = standing.remove(key);
            called.clear(key);
            waiting.remove(call);
            tell(call, MarginCallStatus.MET);
        }
    }

    private void tell(Call call, MarginCallStatus status) {
        events.marginCallChanged(
                call.accountId(), call.currency(), call.amountMicros(), status, call.issuedNs(), call.dueNs());
    }

    /** Tells how long calls give, if there are any. @return how many events that were */
    public int tellTime() {
        if (areMade()) {
            events.marginCallTimeSet(durationNs);
        }
        return areMade() ? 1 : 0;
    }

    /** Tells an account's calls that stand again. @return how many */
    public int tellOf(int accountId) {
        int rows = 0;
        for (int code = 0; code < Currency.count(); code++) {
            int key = key(accountId, Currency.of(code));
            if (called.get(key)) {
                Call call = standing.get(key);
                tell(call, waiting.contains(call) ? MarginCallStatus.ISSUED : MarginCallStatus.MISSED);
                rows++;
            }
        }
        return rows;
    }

    /** Writes them. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("marginCalls");
        writer.writeLong(durationNs);
        writer.writeInt(next);
        writer.writeInt(standing.size());
        for (Call call : standing.values()) {
            writer.writeInt(call.accountId());
            writer.writeInt(call.currency().ordinal());
            writer.writeLong(call.amountMicros());
            writer.writeLong(call.issuedNs());
            writer.writeLong(call.dueNs());
            writer.writeInt(waiting.contains(call) ? 1 : 0);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("marginCalls");
        durationNs = reader.readLong();
        next = reader.readInt();
        for (int left = reader.readInt(); left > 0; left--) {
            Call call = new Call(
                    reader.readInt(),
                    Currency.of(reader.readInt()),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readLong());
            put(call);
            if (reader.readInt() == 1) {
                waiting.add(call);
            }
        }
    }
}
