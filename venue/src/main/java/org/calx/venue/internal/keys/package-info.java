/** The keys and certificates of a venue's operator, stores and hosts, and their rotation. */
package org.calx.venue.internal.keys;
