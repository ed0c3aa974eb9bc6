/** The slope of a compute product's curve, and the ageing of collateral. */
package org.calx.service.internal.curve;
