package org.calx.service.internal.tax;

/**
 * An amount that includes its tax. Only {@link TaxTerms#netOf} turns it into a {@link Net} one.
 *
 * @param micros in millionths of the currency; negative for a refund
 */
public record Gross(long micros) {
    /** Returns the tax by which this amount exceeds its net part, in micros. */
    public long taxMicros(Net net) {
        return micros - net.micros();
    }
}
