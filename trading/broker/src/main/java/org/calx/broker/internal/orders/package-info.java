/** The terms of orders and fills on which the broker's core and its ports agree. */
package org.calx.broker.internal.orders;
