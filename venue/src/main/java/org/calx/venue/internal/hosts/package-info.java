/** Grows a venue to three hosts, replaces one, and keeps their configuration and keys the same. Internal: not a supported API. */
package org.calx.venue.internal.hosts;
