package org.calx.grid.job;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.api.internal.Storage.PaidStorage;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.api.internal.Storage.StoredOutputs;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.StoragePlan;
import org.calx.grid.state.parts.DiskFiles;

/** Shows customers what they store at the venue, and deletes their uploads. */
public record StoredFiles(Grid grid, FileStore files) {
    private static final int MAX_LISTED_OUTPUTS = 100;

    /** What an account stores. */
    public StorageView view(int accountId) {
        Map<String, Long> spaces = files.shares.bySpace(accountId);
        List<StoredOutputs> outputs = spaces.entrySet().stream()
                .filter(space -> space.getKey().matches(FileStore.OUTPUTS + "\\d{1,18}"))
                .map(space -> new StoredOutputs(
                        Long.parseLong(space.getKey().substring(FileStore.OUTPUTS.length())), space.getValue()))
                .sorted(Comparator.comparingLong(StoredOutputs::bytes).reversed())
                .toList();
        return new StorageView(
                files.shares.level(accountId).key(),
                files.shares.quotaBytes(accountId),
                spaces.getOrDefault(FileStore.FOLDERS, 0L) + new Folders(grid).bytes(accountId),
                outputs.stream().mapToLong(StoredOutputs::bytes).sum(),
                spaces.entrySet().stream()
                        .filter(space -> Stream.of(FileStore.VOLUME, DiskFiles.DISK, DiskFiles.FOLDER)
                                .anyMatch(space.getKey()::startsWith))
                        .mapToLong(Map.Entry::getValue)
                        .sum(),
                outputs.stream().limit(MAX_LISTED_OUTPUTS).toList(),
                grid.storagePriceMicros > 0 && maxExcessGb(accountId) > 0
                        ? Optional.of(Amounts.decimal(grid.storagePriceMicros))
                        : Optional.empty(),
                Optional.ofNullable(grid.accounts.get(accountId))
                        .map(account -> account.storagePlan)
                        .map(plan -> new PaidStorage(plan.maxGb, Amounts.decimal(plan.priceMicros), plan.isUnpaid)));
    }

    /** Returns the begun GB that an account stores above its free quota. */
    @Internal
    public long excessGb(int accountId) {
        return Math.max(0, Math.ceilDiv(files.shares.excessBytes(accountId), StoragePlan.GB_BYTES));
    }

    /** Returns the highest cap that the operator's limit for every account leaves. */
    @Internal
    public long maxExcessGb(int accountId) {
        return (files.shares.maxAccountBytes - files.shares.freeQuotaBytes(accountId)) / StoragePlan.GB_BYTES;
    }

    /** Sets what each account that has accepted a price may store above its free quota. */
    @Internal
    public void setPaidGb(Map<Integer, Long> capsGb) {
        files.shares.setPaidGb(capsGb);
    }

    /** Deletes the uploads that no open job or service needs. They are copies of the customer's own folders. */
    public StorageView deleteUploads(int accountId) {
        Set<String> needed = new HashSet<>();
        Stream.concat(
                        grid.jobs.open().stream()
                                .filter(job -> job.accountId == accountId)
                                .map(job -> job.archive),
                        grid.deployments.open().stream()
                                .filter(service -> service.accountId == accountId)
                                .map(service -> service.archive))
                .filter(Objects::nonNull)
                .forEach(needed::add);
        new Folders(grid).deleteUnused(accountId);
        files.deleteUploads(accountId, needed);
        return view(accountId);
    }
}
