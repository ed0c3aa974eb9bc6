package org.calx.operations.calendar;

import org.calx.model.ExerciseStyle;

/**
 * Which options that are exercised into a product's months are listed. Those on a month trade as long as the month before it does.
 *
 * @param strikes their months count from the one after the front month, which has begun
 * @param style when they may be exercised
 */
public record FutureOptions(OptionStrikes strikes, ExerciseStyle style) {
    /** No such options. */
    public static final FutureOptions NONE = new FutureOptions(OptionStrikes.NONE, ExerciseStyle.EUROPEAN);
}
