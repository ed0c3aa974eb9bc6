/** Fixed stories with the machines of the venue simulator. */
package org.calx.acceptance.simulator.venue.machines;
