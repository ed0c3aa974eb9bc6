/**
 * What the ports to venues elsewhere have in common (docs/trading/maker-venues.md).
 *
 * <p>A {@link org.calx.maker.port.Port} reaches its venue through {@link org.calx.maker.port.Link}s that it gets from a {@link
 * org.calx.maker.port.Tap}. What it sends follows from what it has heard, the calls to it, the clock of its polls and the values that the tap has
 * kept, and from nothing else: so a session can be recorded and played back.
 */
package org.calx.maker.port;
