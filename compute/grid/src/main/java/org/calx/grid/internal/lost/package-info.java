/** What the log, the agents and the file store remember of deals that the service's store has lost. */
package org.calx.grid.internal.lost;
