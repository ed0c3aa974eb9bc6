package org.calx.core.defaults;

/**
 * Who bears a default, in micros. Shares stand at the index of an account's id less one.
 *
 * @param owedMicros what the defaulter lacks
 * @param waterfall the layers; parts of the fund and assessments by account
 * @param haircutsMicros taken off gains, by account
 */
public record DefaultShares(long owedMicros, Waterfall waterfall, long[] haircutsMicros) {}
