/** What workloads may do with a lease's hours, notices of its failures, and leases as evidence of prices. */
package org.calx.grid.internal.leases;
