package org.calx.index.market;

import java.time.LocalDate;
import java.util.Optional;

/**
 * What a bust or a price adjustment does to a row that {@link OwnTrades} has written.
 *
 * @param event number of the correction's event
 * @param day the trade's business date
 * @param row the line as it was written
 * @param replacement the line at the new price; empty for a bust
 */
public record RowCorrection(long event, LocalDate day, String row, Optional<String> replacement) {}
