package org.calx.connect.internal;

import java.util.OptionalDouble;
import org.calx.annotation.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * What a venue states so that Black-76 values an option on an average.
 *
 * @param fixedMicros what the fixed days add to the average, which is subtracted from forward and strike
 * @param varianceYears replaces the time to expiry
 */
@Internal
@NullMarked
public record AverageTerms(long fixedMicros, OptionalDouble varianceYears) {
    /** The venue states none. */
    public static final AverageTerms NONE = new AverageTerms(0, OptionalDouble.empty());
}
