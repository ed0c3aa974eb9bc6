/** What other modules of the venue use of operations, and no user should. */
package org.calx.operations.internal;
