/**
 * The Java client of a venue's public API. Start with {@link org.calx.sdk.CalxClient}.
 *
 * <p>It needs Java 17 and Jackson, and no other part of Calx.
 */
package org.calx.sdk;
