/** The way out of the exchange: what it tells, in the order of the event stream. Whoever changes state tells it here. */
package org.calx.core.event;
