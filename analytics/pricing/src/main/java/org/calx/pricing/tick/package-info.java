/** A chain's values and Greeks after each move of its future, in single precision: good for quotes, not for risk. */
package org.calx.pricing.tick;
