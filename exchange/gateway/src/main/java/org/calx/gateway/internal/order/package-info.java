/** What an order and an amendment mean, whichever port has decoded them. {@code testing/cases/orders.txt} has the cases. */
package org.calx.gateway.internal.order;
