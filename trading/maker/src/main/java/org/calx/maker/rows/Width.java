package org.calx.maker.rows;

/** What the distance of a side's quotes from their values has in common over a month, in ticks; the memory is used again. */
public final class Width {
    /** Of the part that comes from vega; above 0. */
    public float least;

    /** Added for a delta of 1. */
    public float perDelta;

    /** Added besides. */
    public float constant;

    /** How much further than it should a quote may stand. */
    public int slackTicks;
}
