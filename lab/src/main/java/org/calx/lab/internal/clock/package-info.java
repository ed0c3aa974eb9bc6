/** Sets the clock of a running venue. */
package org.calx.lab.internal.clock;
