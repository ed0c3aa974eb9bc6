/** Reads clouds' billing exports into GPU-hours and cost, and plans a hedge from them. It needs no venue. */
package org.calx.analytics.internal.bill;
