/** Scheduled and incremental backups, and the holds that keep what no backup has yet. */
package org.calx.venue.internal.backup;
