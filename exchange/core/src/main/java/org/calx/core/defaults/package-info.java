/**
 * What happens when somebody cannot pay.
 *
 * <p>Invariant: whatever is lost is borne by somebody, to the last unit.
 */
package org.calx.core.defaults;
