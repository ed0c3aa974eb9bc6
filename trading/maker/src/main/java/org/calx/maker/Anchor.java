package org.calx.maker;

/**
 * What a month's quotes follow besides the market: the index and the maker's cash.
 *
 * @param indexMicros the future's value per unit by the index alone; 0 if the venue gives none
 * @param cashLots the lots that each quote may open
 */
record Anchor(long indexMicros, long cashLots) {
    /** Nothing is known, as in older recordings: quotes follow the mark, without skew. */
    static final Anchor NONE = new Anchor(0, Integer.MAX_VALUE);
}
