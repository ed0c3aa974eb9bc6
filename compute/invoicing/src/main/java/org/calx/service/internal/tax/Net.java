package org.calx.service.internal.tax;

/**
 * An amount without its tax.
 *
 * @param micros in millionths of the currency; negative for a refund
 */
public record Net(long micros) {}
