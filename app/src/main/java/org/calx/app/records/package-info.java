/** The commands that print account statements and run recovery drills. */
package org.calx.app.records;
