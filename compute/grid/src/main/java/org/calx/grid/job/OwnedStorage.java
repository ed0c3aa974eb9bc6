package org.calx.grid.job;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.calx.grid.api.GridErrors;
import org.calx.grid.job.storage.DiskParts;
import org.calx.grid.recovery.lost.UnclaimedFiles;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.parts.DiskFiles;
import org.calx.grid.state.parts.Owners;
import org.calx.grid.state.parts.UnclaimedItem;
import org.calx.service.method.ApiError;

/**
 * Shows each account only its own spaces, in a storage that has outlived a part of the store. The spaces of an account that was opened after
 * the loss are stored as {@code SPACE_STAMP}. Unclaimed spaces are not listed, so they are neither counted nor pruned.
 */
final class OwnedStorage implements PieceStorage, UnclaimedFiles {
    private static final String STAMP_SEPARATOR = "_";

    private final PieceStorage storage;
    private final Runnable onChange;
    private volatile IntFunction<String> stamps = _ -> "";
    private volatile boolean hasLostSaves;
    private volatile Set<Space> withheld = Set.of();
    /** By the space as which the new owner sees it. */
    private volatile Map<Space, UnclaimedItem> assigned = Map.of();

    /** @param onChange runs when spaces have appeared in an account, or left it */
    OwnedStorage(PieceStorage storage, Runnable onChange) {
        this.storage = storage;
        this.onChange = onChange;
    }

    @Override
    public void load(Grid grid) {
        Set<Space> kept = new HashSet<>();
        Map<Space, UnclaimedItem> given = new HashMap<>();
        for (UnclaimedItem item : grid.unclaimed.keptFiles()) {
            kept.add(spaceOf(item));
            if (item.state == UnclaimedItem.State.ASSIGNED) {
                given.put(new Space(item.accountId, FileStore.outputsOf(item.jobId)), item);
            }
        }
        stamps = grid.owners::fileStamp;
        boolean lacksSaves = grid.owners.lacksSaves();
        grid.sql().afterCommit(() -> {
            hasLostSaves = lacksSaves;
            if (!kept.equals(withheld) || !given.keySet().equals(assigned.keySet())) {
                withheld = kept;
                assigned = given;
                onChange.run();
            }
        });
    }

    @Override
    public void scan(Grid grid) {
        for (Space space : storage.spaces()) {
            if (!withheld.contains(space)
                    && !hasOwner(grid, space)
                    && !storage.list(space).isEmpty()) {
                String description = "the files %s/%d/%s of a lost %s"
                        .formatted(
                                FileStore.FOLDER_NAME,
                                space.accountId(),
                                space.name(),
                                hasAccount(grid, space) ? "job of account " + space.accountId() : "account");
                grid.unclaimed.save(
                        UnclaimedItem.of(UnclaimedItem.Kind.FILES, space.accountId(), space.name(), description));
            }
        }
        if (grid.owners.lacksSaves()) {
            recoverSaves(grid);
        }
        load(grid);
    }

    private void recoverSaves(Grid grid) {
        LostSaves saves = new LostSaves(
                grid,
                grid.clock,
                grid.runtime,
                grid.customers,
                grid.allWorkloads,
                grid.unclaimed,
                new KeptArchives(this),
                DiskParts.copies(grid));
        storage.spaces().stream()
                .filter(space -> !withheld.contains(space) && hasOwner(grid, space))
                .forEach(space -> saves.recover(unstamped(space)));
        if (storage.problem().isEmpty()) {
            grid.owners.onSavesRecovered();
        }
    }

    /** Whether pieces that the store does not name may be a customer's newest data. */
    boolean hasLostSaves() {
        return hasLostSaves;
    }

    private boolean hasAccount(Grid grid, Space space) {
        return Owners.stamp(grid.sql(), space.accountId()).isPresent()
                && stored(unstamped(space)).equals(space);
    }

    private boolean hasOwner(Grid grid, Space space) {
        String name = unstamped(space).name();
        if (name.startsWith(DiskFiles.DISK)
                && StoredDisks.owner(grid.instances, space.accountId(), name).isEmpty()) {
            return false;
        }
        return hasAccount(grid, space)
                && (!name.matches(FileStore.OUTPUTS + "\\d{1,18}")
                        || grid.sql()
                                        .number(
                                                "SELECT account FROM job WHERE id = ?",
                                                Long.parseLong(name.substring(FileStore.OUTPUTS.length())))
                                == space.accountId());
    }

    @Override
    public void assign(UnclaimedItem item, Job job) {
        KeptArchives archives = new KeptArchives(storage);
        KeptArchives.Reading newest = archives.receipt(spaceOf(item))
                .map(history -> archives.read(spaceOf(item), history.archives().getLast()))
                .or(() -> archives.newest(spaceOf(item), null))
                .orElseThrow(
                        () -> GridErrors.WRONG_STATE.because("no complete archive can be read in item " + item.id));
        job.outputsArchive = newest.archive();
        job.outputsBytes = newest.bytes();
        job.outputsAttempt = job.attempt;
    }

    @Override
    public void discard(UnclaimedItem item) {
        Space space = spaceOf(item);
        try {
            for (Stored piece : storage.list(space)) {
                storage.delete(space, piece.name());
            }
            storage.dropIfEmpty(space);
        } catch (IOException e) {
            throw ApiError.SERVICE_UNAVAILABLE.because("cannot delete the files of item " + item.id + ": " + e);
        }
    }

    private static Space spaceOf(UnclaimedItem item) {
        return new Space(Math.toIntExact(item.placeId), item.reference);
    }

    private Space stored(Space space) {
        UnclaimedItem item = assigned.get(space);
        if (item != null) {
            return spaceOf(item);
        }
        String stamp = stamps.apply(space.accountId());
        return stamp.isEmpty() ? space : new Space(space.accountId(), space.name() + STAMP_SEPARATOR + stamp);
    }

    private static Space unstamped(Space space) {
        int end = space.name().indexOf(STAMP_SEPARATOR);
        return end < 0 ? space : new Space(space.accountId(), space.name().substring(0, end));
    }

    @Override
    public Set<Space> spaces() {
        Set<Space> all = storage.spaces();
        Set<Space> shown = new HashSet<>();
        all.stream()
                .filter(space ->
                        !withheld.contains(space) && stored(unstamped(space)).equals(space))
                .forEach(space -> shown.add(unstamped(space)));
        assigned.keySet().stream().filter(space -> all.contains(stored(space))).forEach(shown::add);
        return shown;
    }

    /** Assigned outputs are kept as long as new ones. */
    @Override
    public long changedMs(Space space) {
        UnclaimedItem item = assigned.get(space);
        return Math.max(storage.changedMs(stored(space)), item == null ? 0 : TimeUnit.SECONDS.toMillis(item.decidedS));
    }

    @Override
    public List<Stored> list(Space space) {
        return storage.list(stored(space));
    }

    @Override
    public long bytes(Space space, String name) {
        return storage.bytes(stored(space), name);
    }

    @Override
    public void touch(Space space, String name) throws IOException {
        storage.touch(stored(space), name);
    }

    @Override
    public InputStream open(Space space, String name) throws IOException {
        return storage.open(stored(space), name);
    }

    @Override
    public Optional<byte[]> readList(Space space, String name) {
        return storage.readList(stored(space), name);
    }

    @Override
    public Path draft(Space space) throws IOException {
        return storage.draft(stored(space));
    }

    @Override
    public boolean add(Space space, String name, Path draft) throws IOException {
        return storage.add(stored(space), name, draft);
    }

    @Override
    public boolean delete(Space space, String name) throws IOException {
        return storage.delete(stored(space), name);
    }

    @Override
    public void dropIfEmpty(Space space) throws IOException {
        storage.dropIfEmpty(stored(space));
    }

    @Override
    public void reload() {
        storage.reload();
    }

    @Override
    public Optional<String> problem() {
        return storage.problem();
    }
}
