/** Tests what the venue simulator covers and catches. */
package org.calx.acceptance.simulator.venue.run;
