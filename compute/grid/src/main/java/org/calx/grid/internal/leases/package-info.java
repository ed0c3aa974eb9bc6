/** A lease's states, what workloads may do with its hours, and leases as evidence of prices. */
package org.calx.grid.internal.leases;
