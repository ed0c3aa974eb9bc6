/**
 * A venue's day by its calendar. {@link org.calx.operations.day.DayPlan} compares the calendar with what the venue is at, and
 * says which steps come next; {@link org.calx.operations.day.DayRunner} sends those that are due.
 */
package org.calx.operations.day;
