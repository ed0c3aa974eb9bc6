/** Declared defaults. Nobody is repaid more than they have paid. Not a supported API. */
package org.calx.core.defaults.internal;
