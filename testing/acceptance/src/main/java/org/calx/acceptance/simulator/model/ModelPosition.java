package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** What an account has in an instrument. */
final class ModelPosition {
    final int accountId;
    long lots;
    long openValueMicros;

    /** What the lots have cost since they were entered, by their average cost. */
    long entryValueMicros;

    /** What lots that were closed have brought more than they had cost by their average cost, and what corrections have paid besides. */
    long realisedMicros;

    ModelPosition(int accountId) {
        this.accountId = accountId;
    }

    /** Lots are traded. */
    void trade(long signedLots, long valueMicros) {
        boolean grows = lots == 0 || lots > 0 == signedLots > 0;
        boolean turns = !grows && Math.abs(signedLots) > Math.abs(lots);
        BigDecimal left = BigDecimal.valueOf(lots + signedLots);
        long costBefore = entryValueMicros;
        if (grows) {
            entryValueMicros += valueMicros;
        } else if (turns) {
            entryValueMicros = part(valueMicros, left, signedLots);
        } else {
            entryValueMicros = part(entryValueMicros, left, lots);
        }
        if (!grows) {
            long openedFor = turns ? entryValueMicros : 0;
            long closedAt = openedFor - valueMicros;
            realisedMicros += closedAt - (turns ? costBefore : costBefore - entryValueMicros);
        }
        lots += signedLots;
        openValueMicros += valueMicros;
    }

    private static long part(long micros, BigDecimal part, long whole) {
        return BigDecimal.valueOf(micros)
                .multiply(part)
                .divide(BigDecimal.valueOf(whole), 0, RoundingMode.DOWN)
                .longValueExact();
    }
}
