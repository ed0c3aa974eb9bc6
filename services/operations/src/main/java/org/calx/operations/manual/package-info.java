/** What an operator does by hand: halts, single steps of the day, and how the venue stands. */
package org.calx.operations.manual;
