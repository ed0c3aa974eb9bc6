/** Sections and keys of {@code venue.conf}. */
package org.calx.venue.internal.settings;
