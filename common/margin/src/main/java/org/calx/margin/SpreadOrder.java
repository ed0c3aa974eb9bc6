package org.calx.margin;

import org.calx.model.Side;

/**
 * A working order in a spread between two months of a product. It is counted as an order in each leg; both fill together or not at all, so what
 * one leg gains in a scenario is taken off what the other loses. {@code docs/design/margin-proofs.md} has the proof.
 *
 * @param side of the first leg
 * @param lots what is left of it
 * @param firstAtOnceMicros what a lot of the first leg loses the moment it fills
 * @param secondAtOnceMicros the same of the second leg
 * @param secondLosses risk array of the second leg
 */
public record SpreadOrder(Side side, long lots, long firstAtOnceMicros, long secondAtOnceMicros, long[] secondLosses) {

    /** What the two legs add too much to a row in which long lots of them lose so much. */
    long excessOfLotsMicros(long firstLoss, long secondLoss) {
        return lots
                * excessMicros(
                        side.sign() * firstLoss + firstAtOnceMicros, secondAtOnceMicros - side.sign() * secondLoss);
    }

    /** What two orders that fill together add too much where a lot of them loses so much when it fills; a gain is below zero. */
    public static long excessMicros(long firstLoss, long secondLoss) {
        return Math.max(0, firstLoss) + Math.max(0, secondLoss) - Math.max(0, firstLoss + secondLoss);
    }
}
