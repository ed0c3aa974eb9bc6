package org.calx.maker;

/**
 * How near the quotes are to being taken away, as the {@link ProtectionMirror} has it.
 *
 * @param usedPercent of the nearest limit in the present window, rounded down: 0 to 99, and 100 for as long as quotes are frozen
 */
public record Protection(int usedPercent) {
    /** Nothing has traded, or nothing is counted. */
    public static final Protection UNUSED = new Protection(0);

    static final int FROZEN_PERCENT = 100;

    /** Whether no quotes may stand. */
    public boolean isFrozen() {
        return usedPercent >= FROZEN_PERCENT;
    }
}
