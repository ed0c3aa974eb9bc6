/** {@code calx finance}: calculators that need no venue. */
package org.calx.app.finance;
