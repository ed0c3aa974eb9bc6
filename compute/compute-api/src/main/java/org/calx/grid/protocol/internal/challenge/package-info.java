/** Timed matrix products with which a node proves its capacity: the work, the commitment to it, and the messages. */
package org.calx.grid.protocol.internal.challenge;
