/** Books the payments that the log has and the store has lost. */
package org.calx.finance.internal.recovery;
