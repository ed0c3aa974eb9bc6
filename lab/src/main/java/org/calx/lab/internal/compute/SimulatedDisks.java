package org.calx.lab.internal.compute;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.file.Unchecked;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.client.Archives;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Storing.DeletedDisk;
import org.calx.grid.protocol.Storing.DiskPlan;
import org.calx.grid.protocol.Storing.KeptDisk;
import org.calx.grid.protocol.Storing.SyncDisks;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.internal.Saving.DiskSave;
import org.calx.grid.protocol.internal.Saving.DiskTransfers;
import org.calx.grid.protocol.internal.Saving.GetDiskTransfers;
import org.calx.grid.protocol.internal.Saving.MoveDisk;

/** Instances' disks, which are billed and saved but hold no files. An empty file stands for each, so a restart loses none. */
final class SimulatedDisks {
    private static final int EMPTY_TAR_BYTES = 1_024;

    private final HttpRpc rpc;
    private final String secret;
    private final Path folder;
    private List<KeptDisk> kept = List.of();
    private long meteredS;

    SimulatedDisks(HttpRpc rpc, String secret, Path folder) {
        this.rpc = rpc;
        this.secret = secret;
        this.folder = folder;
    }

    /** Meters, creates and deletes disks as the venue orders, and returns those that it keeps. */
    List<KeptDisk> follow(SimulatedCluster cluster, long nowS) {
        try {
            List<Long> present = present();
            if (present.isEmpty() && cluster.plan().jobs().isEmpty()) {
                kept = List.of();
                return kept;
            }
            DiskPlan plan = rpc.call("public/grid.agent_sync_disks", new SyncDisks(secret, present), DiskPlan.class);
            // By the earlier plan, so that the lease of a deleted or enlarged disk is reported up to its end.
            meter(cluster, nowS);
            kept = plan.kept();
            for (KeptDisk disk : kept) {
                if (disk.isPaid() && !present.contains(disk.diskId())) {
                    Files.createFile(file(disk.diskId()));
                }
            }
            for (DeletedDisk disk : plan.deleted()) {
                Files.deleteIfExists(file(disk.diskId()));
            }
            return kept;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(long diskId) {
        return folder.resolve(Long.toString(diskId));
    }

    private List<Long> present() throws IOException {
        return StrictFiles.list(Files.createDirectories(folder), "\\d+").stream()
                .map(file -> Long.valueOf(file.getFileName().toString()))
                .toList();
    }

    private void meter(SimulatedCluster cluster, long nowS) {
        if (nowS > meteredS) {
            for (KeptDisk disk : kept) {
                Interval used =
                        new Interval(disk.leaseId(), disk.node(), meteredS, nowS, disk.sizeGb(), Optional.empty());
                cluster.report(List.of(used), List.of(new Complete(disk.leaseId(), nowS)));
            }
        }
        meteredS = nowS;
    }

    /** Uploads an empty archive for each disk that the venue wants saved. */
    void save() {
        if (kept.isEmpty()) {
            return;
        }
        DiskTransfers orders =
                rpc.call("public/grid.agent_get_disk_transfers", new GetDiskTransfers(secret), DiskTransfers.class);
        for (DiskSave save : orders.saves()) {
            Archives archives = new Archives(rpc.with(() -> move(save, Optional.empty())), Routine::pause, _ -> {}, 1);
            Unchecked.run(() ->
                    move(save, Optional.of(archives.upload(new ByteArrayInputStream(new byte[EMPTY_TAR_BYTES])))));
        }
    }

    private String move(DiskSave save, Optional<String> archive) {
        MoveDisk request =
                new MoveDisk(secret, save.diskId(), save.version(), archive, Optional.empty(), Optional.empty());
        return rpc.call("public/grid.agent_move_disk", request, Ticket.class).ticket();
    }
}
