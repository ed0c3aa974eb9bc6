/** The commands that create, run and inspect a venue in a folder. */
package org.calx.app.venue;
