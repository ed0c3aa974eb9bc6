/** The broker's configuration as values. It is written to the journal, so a replay needs no configuration file. */
package org.calx.broker.setup;
