/** Instances: named containers whose disks outlive their leases. All money moves through those leases. */
package org.calx.grid.instance;
