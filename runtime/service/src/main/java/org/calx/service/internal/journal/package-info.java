/** The append-only journal of each deal. A service moves money only by posting an entry to it. */
package org.calx.service.internal.journal;
