/** {@code calx move}: takes a venue's stores to PostgreSQL and its customers' files to S3. */
package org.calx.venue.internal.move;
