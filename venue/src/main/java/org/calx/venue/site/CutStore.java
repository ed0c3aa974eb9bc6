package org.calx.venue.site;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.StrictFiles;
import org.calx.service.store.ChangeLog;
import org.calx.service.store.RowChanges;
import org.calx.service.store.Store;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.BackupFile;

/**
 * A standby's copies of the stores and files. A cut is received into one folder and committed by renaming that. Applying it can be repeated, so after a
 * crash the copies are at one cut again once {@link #recover} has run.
 */
final class CutStore implements AutoCloseable {
    private static final String APPLIED = "applied.json";

    /**
     * The cut that the copies are at.
     *
     * @param asOfMs when it was asked for, by this machine's clock; it has all that the primary had done by then
     * @param verifiedEvent the last event at which both sites' digests were compared and equal
     * @param hasDiverged whether they have differed since
     */
    record Applied(Cut cut, long asOfMs, long verifiedEvent, boolean hasDiverged) {}

    private final VenueFolder folder;
    private final Path incoming;
    private final Path pending;
    private final Map<String, Store> open = new TreeMap<>();

    CutStore(VenueFolder folder) {
        this.folder = folder;
        incoming = folder.site().resolve("incoming");
        pending = folder.site().resolve("pending");
    }

    /** Empty before the first cut. */
    Optional<Applied> applied() {
        return JsonFile.read(folder.site().resolve(APPLIED), Applied.class);
    }

    Path copyOf(String service) throws IOException {
        return BackupFile.inside(folder.site(), Cut.STORES + service + Cut.WHOLE);
    }

    /** Reads a cut's stream to the disk. It changes no copy. */
    Cut receive(InputStream stream) throws IOException {
        IoUtil.delete(incoming.toFile(), false);
        BackupFile.unzip(stream, incoming);
        stream.transferTo(OutputStream.nullOutputStream());
        return JsonFile.read(incoming.resolve(Cut.ENTRY), Cut.class)
                .orElseThrow(() -> new IOException("its answer broke off"));
    }

    /** Applies the cut that was last received. The copied log must have its event. */
    void commit(Applied applied) throws IOException {
        JsonFile.write(incoming.resolve(APPLIED), applied);
        DurableFiles.publish(incoming, pending);
        recover();
    }

    /** Notes that the log after the applied cut is not the primary's. */
    void markDiverged() {
        applied()
                .ifPresent(last -> JsonFile.write(
                        folder.site().resolve(APPLIED),
                        new Applied(last.cut(), last.asOfMs(), last.verifiedEvent(), true)));
    }

    /** Completes a cut that was committed. */
    void recover() throws IOException {
        Optional<Applied> applied = JsonFile.read(pending.resolve(APPLIED), Applied.class);
        if (applied.isPresent()) {
            applyStores(applied.get().cut());
            applyFiles(applied.get().cut());
            DurableFiles.publish(pending.resolve(APPLIED), folder.site().resolve(APPLIED));
        }
        IoUtil.delete(pending.toFile(), false);
    }

    private void applyStores(Cut cut) throws IOException {
        Path stores = createPrivate(folder.site().resolve(Cut.STORES));
        for (Path file : StrictFiles.list(stores)) {
            // Its service has been disabled, or its store pinned.
            String service = file.getFileName().toString().replaceFirst("\\..*", "");
            if (!cut.stores().containsKey(service)) {
                delete(service);
            }
        }
        for (String service : cut.stores().keySet()) {
            Path whole = BackupFile.inside(pending, Cut.STORES + service + Cut.WHOLE);
            Path changes = BackupFile.inside(pending, Cut.STORES + service + Cut.CHANGES);
            if (StrictFiles.exists(whole)) {
                try (Store store = Store.sqlite(whole)) {
                    ChangeLog.remove(store);
                }
                delete(service);
                DurableFiles.publish(whole, copyOf(service));
            } else if (StrictFiles.exists(changes)) {
                Path copy = copyOf(service);
                try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(changes)))) {
                    RowChanges.apply(in, open.computeIfAbsent(service, _ -> Store.sqlite(copy)));
                }
            }
        }
    }

    private void delete(String service) throws IOException {
        CloseHelper.quietClose(open.remove(service));
        for (String ending : List.of("-wal", "-shm", "")) {
            Files.deleteIfExists(Path.of(copyOf(service) + ending));
        }
    }

    private void applyFiles(Cut cut) throws IOException {
        for (String name : cut.removed()) {
            Path file = BackupFile.inside(folder.path(), name);
            if (!Files.isDirectory(file)) {
                Files.deleteIfExists(file);
            }
        }
        for (Map.Entry<String, Long> file : cut.modifiedMs().entrySet()) {
            Path received = BackupFile.inside(pending, Cut.FILES + file.getKey());
            Path target = BackupFile.inside(folder.path(), file.getKey());
            if (StrictFiles.exists(received)) {
                Files.setLastModifiedTime(received, FileTime.fromMillis(file.getValue()));
                createPrivate(target.getParent());
                if (Files.isDirectory(target)) {
                    IoUtil.delete(target.toFile(), false);
                }
                DurableFiles.move(received, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    static Path createPrivate(Path directory) throws IOException {
        return Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(open.values());
        open.clear();
    }
}
