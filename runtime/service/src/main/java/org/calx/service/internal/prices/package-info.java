/** Prices that follow from the index and the slope of its curve. */
package org.calx.service.internal.prices;
