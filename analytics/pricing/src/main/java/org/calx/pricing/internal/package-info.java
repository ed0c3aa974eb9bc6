/** Models for Calx's own use. */
package org.calx.pricing.internal;
