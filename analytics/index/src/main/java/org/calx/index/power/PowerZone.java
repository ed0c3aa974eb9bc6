package org.calx.index.power;

import java.time.ZoneId;
import java.util.List;
import org.calx.index.PowerIndex;
import org.calx.table.internal.PeakHours;

/**
 * A price zone of electricity, whose benchmarks are {@code CODEBASE} and {@code CODEPEAK}.
 *
 * @param names what files call it; at least one
 * @param currency ISO 4217 code
 * @param floorMicros the lowest price per MWh that its market can give
 * @param capMicros the highest
 */
public record PowerZone(
        String code,
        List<String> names,
        String currency,
        ZoneId time,
        PeakHours peak,
        long floorMicros,
        long capMicros) {
    /** The zone of a venue that defines none: Germany and Luxembourg. */
    public static final PowerZone DEFAULT = new PowerZone(
            "DE",
            List.of(PowerIndex.ZONE),
            "EUR",
            PowerIndex.MARKET_TIME,
            PeakHours.USUAL,
            Long.MIN_VALUE,
            Long.MAX_VALUE);

    public String baseIndex() {
        return code + PowerBlock.BASE;
    }

    public String peakIndex() {
        return code + PowerBlock.PEAK;
    }

    public boolean hasIndex(String name) {
        return name.equals(baseIndex()) || name.equals(peakIndex());
    }

    public boolean isCalled(String name) {
        return code.equalsIgnoreCase(name) || names.stream().anyMatch(name::equalsIgnoreCase);
    }
}
