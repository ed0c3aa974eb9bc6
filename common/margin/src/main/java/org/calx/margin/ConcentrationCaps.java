package org.calx.margin;

import java.math.BigInteger;

/**
 * What deposited collateral counts for where no kind may make up more than its share of an account's cover: the most that satisfies all caps
 * at once, as {@code docs/reference/clearing.md} defines it.
 */
public final class ConcentrationCaps {
    /** A whole in ten-thousandths. */
    public static final int WHOLE_BPS = 10_000;

    private ConcentrationCaps() {}

    /**
     * The sum of what the kinds count for, rounded down kind by kind.
     *
     * @param cashMicros what the account has besides, not below 0, which has no cap
     * @param valuesMicros each kind's value after its haircut, not below 0
     * @param shareBps each kind's cap: its most of cash and all that counts together; {@link #WHOLE_BPS} for none
     */
    public static long countedMicros(long cashMicros, long[] valuesMicros, int[] shareBps) {
        boolean[] isCapped = new boolean[valuesMicros.length];
        long[] counted = valuesMicros.clone();
        boolean isDone = false;
        while (!isDone) {
            // What is over its cap is a share of the whole, so the whole follows from the rest.
            BigInteger rest = BigInteger.valueOf(cashMicros);
            int cappedBps = 0;
            for (int i = 0; i < counted.length; i++) {
                rest = isCapped[i] ? rest : rest.add(BigInteger.valueOf(valuesMicros[i]));
                cappedBps += isCapped[i] ? shareBps[i] : 0;
            }
            isDone = true;
            for (int i = 0; i < counted.length; i++) {
                // Below the whole of all caps: else nothing would have been over them.
                BigInteger most = rest.multiply(BigInteger.valueOf(shareBps[i]))
                        .divide(BigInteger.valueOf(WHOLE_BPS - cappedBps));
                if (isCapped[i]) {
                    counted[i] = most.longValueExact();
                } else if (BigInteger.valueOf(valuesMicros[i]).compareTo(most) > 0) {
                    isCapped[i] = true;
                    isDone = false;
                }
            }
        }
        long sum = 0;
        for (long micros : counted) {
            sum = Math.addExact(sum, micros);
        }
        return sum;
    }
}
