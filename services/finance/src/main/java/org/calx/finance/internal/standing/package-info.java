/** An account's commitments and default, and what they allow it to do. */
package org.calx.finance.internal.standing;
