package org.calx.acceptance.simulator.venue;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** What goes wrong in a {@link SimulatedVenue}. Rules run on the affected thread, and must not block. */
public final class Faults {
    /** The subject of a command on its way to the log. */
    public static final String COMMAND = "command";

    /** The free space without a fault. */
    public static final long DISK_BYTES = 1L << 40;

    /** What happens to a message. */
    public enum Fate {
        /** It arrives once, and so does its answer. */
        DELIVER,
        /** The sender learns at once that it was not sent. */
        REFUSE,
        /** It never arrives, and the sender waits for its timeout. */
        LOSE,
        /** It takes effect, and the connection breaks before the answer. The log loses no answer; hold its reader back. */
        LOSE_ANSWER,
        /** It arrives twice. */
        REPEAT
    }

    /**
     * A request from one part to another.
     *
     * @param subject the called method, such as {@code private/grid.rent}; else the HTTP path, or {@link #COMMAND}
     */
    public record Message(String from, String to, String subject) {}

    private final Set<String> heldBack = new HashSet<>();
    private Function<Message, Fate> messages;
    private BiPredicate<String, String> crashes = (_, _) -> false;
    private long freeBytes = DISK_BYTES;

    Faults() {}

    /** Replaces the rule that decides each message's fate. */
    public void onMessage(Function<Message, Fate> rule) {
        messages = rule;
    }

    /**
     * Replaces the rule that is asked at each fault point: {@code commit}, {@code committed} and {@code read} in a store,
     * {@code sync} of a file, {@code send} of a request or command, and {@code answer}.
     *
     * @param rule takes the names of part and point, and returns whether the part crashes there; what it throws is
     *     thrown in the part, as a failed read or write
     */
    public void onFaultPoint(BiPredicate<String, String> rule) {
        crashes = rule;
    }

    /** Gives a part no further events until it is released. */
    public void holdBack(String part) {
        heldBack.add(part);
    }

    /** Lets a part read events again. */
    public void release(String part) {
        heldBack.remove(part);
    }

    /** Sets the free space that parts see. Their writes still succeed. */
    public void setFreeBytes(long bytes) {
        freeBytes = bytes;
    }

    /** Ends all of these faults. Crashed parts stay down until they are started. */
    public void clear() {
        heldBack.clear();
        messages = null;
        crashes = (_, _) -> false;
        freeBytes = DISK_BYTES;
    }

    Fate fate(Supplier<Message> message) {
        return messages == null ? Fate.DELIVER : messages.apply(message.get());
    }

    boolean crashesAt(String part, String point) {
        return crashes.test(part, point);
    }

    /** Returns whether a part gets no events at present. */
    public boolean isHeldBack(String part) {
        return heldBack.contains(part);
    }

    long freeBytes() {
        return freeBytes;
    }
}
