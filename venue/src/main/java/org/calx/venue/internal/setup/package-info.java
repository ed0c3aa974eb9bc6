/** The checklist's steps as the console takes them: each edits {@code venue.conf}, proves the edit and applies it. */
package org.calx.venue.internal.setup;
