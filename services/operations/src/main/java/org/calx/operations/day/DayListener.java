package org.calx.operations.day;

import java.time.Instant;
import org.calx.model.RejectReason;

/** Who is told what the day's steps come to. */
public interface DayListener {

    /** A step was done. @param now venue time */
    void onDone(DayStep step, Instant now);

    /** A step was refused, or waits for a second operator. It is sent again from time to time; the same is told once. */
    void onRefused(DayStep step, RejectReason reason);

    /** A step is held at its gate. It is tried again from time to time; the same is told once. */
    default void onHeld(DayStep step, String why) {}

    /** The step that was just rejected is a final settlement that lacks fixings: an operator should look at it. */
    default void onExpiryHeld(HeldExpiry held) {}
}
