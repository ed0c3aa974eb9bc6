/** A venue's days by a calendar and by hand, on an exchange in this process whose clock the tests move. */
package org.calx.operations.venue;
