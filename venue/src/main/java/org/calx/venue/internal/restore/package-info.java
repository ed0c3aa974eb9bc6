/** Makes a restored copy the live venue, and records what it has lost. */
package org.calx.venue.internal.restore;
