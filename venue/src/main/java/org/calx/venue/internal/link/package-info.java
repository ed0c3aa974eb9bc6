/** HTTPS between the machines of one venue, which share a key. Internal: not a supported API. */
package org.calx.venue.internal.link;
