/** The stated slope of a compute product's curve. */
package org.calx.service.internal.curve;
