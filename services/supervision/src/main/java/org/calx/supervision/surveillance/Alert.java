package org.calx.supervision.surveillance;

import java.util.List;

/**
 * A pattern that a person should look at. A rule alerts once a day for a control group and instrument.
 *
 * @param day the business date, in days since 1970-01-01
 * @param symbol empty if it is about no single instrument
 * @param orderIds the latest orders that made the pattern
 */
public record Alert(
        String rule, int day, long timeNs, int groupId, String symbol, String summary, List<Long> orderIds) {}
