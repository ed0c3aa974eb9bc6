package org.calx.acceptance.simulator.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.config.ConfigFile;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;

/** Copies a venue's state as a snapshot of its disk would, and puts it back. Copies are kept in memory. */
public final class Copies {
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    /** The state at one moment. */
    @FunctionalInterface
    public interface Copy {
        /** Crashes the parts that own the state, and puts it back. The caller starts them again. */
        void putBack();
    }

    /** A file, or a folder if it has no content. */
    private record Saved(Path path, byte[] content, Set<PosixFilePermission> mode, FileTime modified) {}

    private final VenueFolder folder;
    private final Parts parts;
    private final SimulatedNode node;
    private final Map<String, Store> openStores = new HashMap<>();

    Copies(VenueFolder folder, Parts parts, SimulatedNode node) {
        this.folder = folder;
        this.parts = parts;
        this.node = node;
    }

    /** The committed state of one service's store, such as that of {@code grid}. */
    public Copy ofStore(String service) {
        String part = "service-" + service;
        Path store = store(service);
        Predicate<Path> isOfStore = Set.of(store, Path.of(store + "-wal"), Path.of(store + "-shm"))::contains;
        List<Saved> files = read(isOfStore);
        if (files.isEmpty()) {
            throw new IllegalArgumentException(service + " has no store in the venue's folder");
        }
        return () -> {
            parts.crash(part);
            replace(isOfStore, files);
        };
    }

    <T> T readStore(String service, Function<Transaction, T> query) {
        return openStores
                .computeIfAbsent(service, _ -> Store.sqlite(store(service)))
                .read(READ_TIMEOUT, query);
    }

    void closeStores() {
        openStores.values().forEach(Store::close);
        openStores.clear();
    }

    private Path store(String service) {
        return Path.of(Store.location(
                        ConfigFile.readWithAnyKeys(folder.runConfig("service-" + service)), "store", service))
                .normalize();
    }

    /** The log alone. Putting it back crashes the whole venue. */
    public Copy ofLog() {
        List<SimulatedNode.Entry> log = node.copy();
        return () -> {
            parts.crashVenue();
            node.restore(log);
        };
    }

    /** The log and the whole folder. Added parts, and files outside the folder, keep what they know. */
    public Copy ofEverything() {
        Copy log = ofLog();
        List<Saved> files = read(_ -> true);
        return () -> {
            log.putBack();
            replace(_ -> true, files);
            parts.configure(VenueProcess.all(folder));
            parts.crashVenue();
        };
    }

    private List<Saved> read(Predicate<Path> selection) {
        try {
            List<Saved> files = new ArrayList<>();
            for (Path path : list(selection)) {
                files.add(new Saved(
                        path,
                        Files.isDirectory(path) ? null : Files.readAllBytes(path),
                        Files.getPosixFilePermissions(path),
                        Files.getLastModifiedTime(path)));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes in place, because a venue recognises its own folder by inode. */
    private void replace(Predicate<Path> selection, List<Saved> files) {
        closeStores();
        Set<Path> kept = files.stream().map(Saved::path).collect(Collectors.toSet());
        try {
            for (Path path : list(selection.and(each -> !kept.contains(each))).reversed()) {
                Files.delete(path);
            }
            for (Saved file : files) {
                if (file.content == null) {
                    Files.createDirectories(file.path);
                } else {
                    file.path.toFile().setWritable(true);
                    Files.write(file.path, file.content);
                }
            }
            for (Saved file : files) {
                Files.setPosixFilePermissions(file.path, file.mode);
                Files.setLastModifiedTime(file.path, file.modified);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> list(Predicate<Path> selection) throws IOException {
        try (Stream<Path> paths = Files.walk(folder.path())) {
            return paths.filter(selection).sorted().toList();
        }
    }
}
