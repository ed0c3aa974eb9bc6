package org.calx.api.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.calx.api.event.ExchangeEvent.CommandResult;
import org.calx.model.RejectReason;
import org.calx.model.internal.Tokens;

/**
 * Encoded commands that get consecutive numbers, behind a note that all readers of the event stream see. It is reused, and not thread-safe.
 *
 * <p>The note is a {@code NoteBatch} command. Before protocol version 13 it travels as the envelope of a query, which the exchange repeats
 * in the result and does not remember. Its epoch is then negative, which no sender has; the static methods here read that form.
 */
public final class CommandBatch {
    /** The most commands of a batch. */
    public static final int CAPACITY = 255;

    /** The bits of a note's second part. The others hold the low bits of its first command's number. */
    public static final int DETAIL_BITS = 48;

    /** The result of a command that missed its deadline, and was replaced by a cancel for no account. */
    public static final RejectReason EXPIRED = RejectReason.UNKNOWN_ACCOUNT;

    private static final long DETAIL_MASK = (1L << DETAIL_BITS) - 1;

    final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    final int[] starts = new int[CAPACITY + 1];
    final boolean[] expires = new boolean[CAPACITY];
    long deadlineNs;
    private int size;
    private int subject;
    private long detail;
    private long keyToken;
    private long timeoutNs;
    private long transitNs;

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
        keyToken = Tokens.NONE;
    }

    /** Copies a command from offset 0. Its envelope is filled in later. @param hasDeadline false if it does no harm however late it comes */
    public void add(DirectBuffer command, int length, boolean hasDeadline) {
        expires[size] = hasDeadline;
        bytes.putBytes(starts[size], command, 0, length);
        starts[size + 1] = starts[size] + length;
        size++;
    }

    /**
     * Sets the note and the deadline.
     *
     * @param newSubject not negative
     * @param newDetail of {@value #DETAIL_BITS} bits
     * @param newDeadlineNs by the client's clock; later, a command is not offered to the log, nor offered again
     */
    public CommandBatch with(int newSubject, long newDetail, long newDeadlineNs) {
        subject = newSubject;
        detail = newDetail;
        deadlineNs = newDeadlineNs;
        return this;
    }

    /**
     * Has the exchange check the commands as {@link ExchangeClient#within} does, until {@link #clear}.
     *
     * @param newTimeoutNs from the sending of the batch, for commands without its deadline
     * @param newTransitNs how long after the batch's deadline the others may still reach the log
     */
    public CommandBatch within(long newTimeoutNs, long newTransitNs, String keyId) {
        timeoutNs = newTimeoutNs;
        transitNs = newTransitNs;
        keyToken = Tokens.of(keyId);
        return this;
    }

    /** Fills in and returns a command's bounds, or returns null if it has none. */
    Bounds bounds(int index, Bounds reused, long nowNs) {
        long endNs = expires[index] ? deadlineNs + transitNs : nowNs + timeoutNs;
        return keyToken == Tokens.NONE ? null : reused.set(endNs, keyToken, Tokens.NONE);
    }

    int noteEpoch() {
        return ~subject;
    }

    long noteDetail() {
        return detail;
    }

    /** Whether a result is a note. After a resend, the same note may come again. */
    public static boolean isNote(CommandResult result) {
        return result.epoch() < 0 && result.reason() == RejectReason.OUTCOME_UNKNOWN;
    }

    public static int subject(CommandResult note) {
        return ~note.epoch();
    }

    public static long detail(CommandResult note) {
        return note.sequence() & DETAIL_MASK;
    }

    /** Whether the sender's next result after a note is that of the batch's first command. If not, the note will come again. */
    public static boolean isFirst(CommandResult note, CommandResult next) {
        return next.sequence() << DETAIL_BITS == (note.sequence() & ~DETAIL_MASK);
    }
}
