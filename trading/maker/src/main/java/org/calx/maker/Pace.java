package org.calx.maker;

/**
 * How often a maker decides.
 *
 * @param pictureNs between two looks at the whole venue
 * @param tickNs between two looks at the futures' best prices alone, 0 for every time that events were read
 */
public record Pace(long pictureNs, long tickNs) {}
