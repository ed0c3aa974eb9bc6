/** The broker as a process: its configuration, its thread, the standby, and the feeds for client protocols. */
package org.calx.broker.run;
