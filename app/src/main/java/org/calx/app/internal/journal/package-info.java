/** Prints the journal of a deal. */
package org.calx.app.internal.journal;
