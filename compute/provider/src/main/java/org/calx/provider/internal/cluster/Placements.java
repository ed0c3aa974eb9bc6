package org.calx.provider.internal.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;

/**
 * Which server holds which lease. A server that is away when a lease leaves it gives that lease up when it returns.
 *
 * @param folder has a folder for each server, with a file for each lease that says whether the server should keep it
 */
record Placements(Path folder) {
    void hold(Server server, Assignment lease, List<String> blocked) {
        releaseOld(server);
        if (Disk.exists(file(server, lease.leaseId())) && !isWanted(server, lease.leaseId())) {
            throw new ToolException(server.name + " has not yet removed its earlier part of the lease");
        }
        Disk.folder(folder.resolve(server.name), "rwx------");
        Disk.save(file(server, lease.leaseId()), true);
        server.jobs.hold(lease, blocked);
    }

    void release(Server server, long leaseId) {
        if (isWanted(server, leaseId)) {
            Disk.save(file(server, leaseId), false);
            releaseOld(server);
        }
    }

    /** Removes the leases that have left a server. What fails is left to the next call. */
    void releaseOld(Server server) {
        for (long leaseId : leasesIn(folder.resolve(server.name))) {
            try {
                if (server.answers() && !isWanted(server, leaseId) && server.jobs.release(leaseId)) {
                    Disk.delete(file(server, leaseId));
                }
            } catch (ToolException e) {
                System.getLogger(Placements.class.getName()).log(System.Logger.Level.WARNING, e.getMessage());
            }
        }
    }

    boolean isWanted(Server server, long leaseId) {
        return Disk.load(file(server, leaseId), Boolean.class).orElse(false);
    }

    static Set<Long> leasesIn(Path folder) {
        return Disk.list(folder).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.matches("\\d+"))
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    private Path file(Server server, long leaseId) {
        return folder.resolve(server.name).resolve(Long.toString(leaseId));
    }
}
