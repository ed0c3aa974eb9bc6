package org.calx.core.contract;

/** The recent fixings of products' indexes. Days are days since 1970-01-01, ranges have both ends. */
public interface FixingHistory {

    /** How many of the days have a fixing. */
    int count(int productId, int firstDay, int lastDay);

    /** How many of them have one that is still preliminary. */
    int countPreliminary(int productId, int firstDay, int lastDay);

    /** Sum of their fixings, micros per unit. */
    long sumMicros(int productId, int firstDay, int lastDay);
}
