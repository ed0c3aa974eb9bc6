/** What the compute market reports to the venue's other services, and takes from them. */
package org.calx.grid.internal.facts;
