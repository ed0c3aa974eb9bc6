/** The checks behind {@code calx status}, and their export to Prometheus. */
package org.calx.venue.internal.status;
