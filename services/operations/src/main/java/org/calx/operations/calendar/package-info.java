/** When markets trade and which months they list: what an operator's calendar file says, as values. */
package org.calx.operations.calendar;
