package org.calx.grid.service;

import org.calx.annotation.Internal;
import org.calx.grid.accounts.StorageRent;
import org.calx.grid.job.StoredFiles;
import org.calx.grid.job.workloads.Funds;
import org.calx.grid.state.Grid;
import org.jspecify.annotations.NullMarked;

/** Assembles the sale of storage, which has no state of its own. */
@Internal
@NullMarked
public final class StorageRents {
    private StorageRents() {}

    /** Returns that of a service. */
    public static StorageRent of(GridService service) {
        Grid grid = service.grid;
        Funds funds = new Funds(grid.runtime, grid.settings, grid.customers);
        StoredFiles files = new StoredFiles(grid, service.jobFiles.files());
        return new StorageRent(grid, grid.clock, grid.policy, funds, service.bills, service.escrow.journal(), files);
    }
}
