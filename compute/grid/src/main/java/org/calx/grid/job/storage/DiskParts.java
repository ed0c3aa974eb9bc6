package org.calx.grid.job.storage;

import org.calx.grid.state.Grid;

/** Builds the parts of disk storage. Several released classes need them, and their constructors cannot take them. */
public final class DiskParts {
    private DiskParts() {}

    /** Returns the part that saves and restores disks. */
    public static DiskCopies copies(Grid grid) {
        return new DiskCopies(
                grid.clock, grid.parties, grid.supply, grid.tenancies, grid.allWorkloads, () -> grid.diskFiles);
    }

    /** Returns the part that keeps a disk while its owner cannot fetch it. */
    public static DiskGrace grace(Grid grid) {
        return new DiskGrace(grid.clock, grid.customers, grid.nodes, grid.leaseStates, grid.instances, copies(grid));
    }

    /** Returns the part that keeps the working folders of jobs. */
    public static SavedFolders savedFolders(Grid grid) {
        return new SavedFolders(
                grid,
                grid.clock,
                grid.runtime,
                grid.parties,
                grid.clusters,
                grid.leases,
                grid.jobs,
                () -> grid.diskFiles);
    }

    /** Returns the part that decides which of a disk's hours are paid. */
    public static DiskRent rent(Grid grid) {
        return new DiskRent(grid.clock, grid.nodes, grid.tenancies, grid.instances);
    }
}
