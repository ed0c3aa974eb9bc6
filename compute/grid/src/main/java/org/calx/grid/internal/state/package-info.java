/**
 * The parts of {@code Grid} that are not API: stored documents and their parts, registers, the clock and the curves. With
 * {@code org.calx.grid.state} they are the state of the service.
 */
package org.calx.grid.internal.state;
