package org.calx.venue.folder;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.venue.JsonFile;
import org.calx.venue.VenueFolder;

/**
 * Tells the live venue's folder from its copies. The mark records where it was written, so a copy carries one that does not fit. A folder
 * without a mark is live: it is new, or from an older release.
 */
public final class LiveMark {
    /** Its name in the venue's folder. */
    public static final String FILE = "live.json";

    private static final int NO_NODE = -1;

    /**
     * The file's content.
     *
     * @param livePath where the live folder was last started; empty if unknown
     * @param node that of {@code machine.conf}
     * @param ownStores digests of the stores that the restore has filled, since their URLs may hold passwords
     */
    record Mark(boolean restored, String livePath, FolderPlace place, int node, List<String> ownStores) {}

    private LiveMark() {}

    /** Whether the folder was restored or copied, and has not been declared live since. */
    public static boolean isCopy(VenueFolder folder) {
        return read(folder)
                .filter(mark -> mark.restored() || !fits(mark, folder))
                .isPresent();
    }

    /** Whether {@code calx restore} made this very folder, and it has not been declared live since. */
    public static boolean isRestored(VenueFolder folder) {
        return restoredHere(folder).isPresent();
    }

    private static Optional<Mark> restoredHere(VenueFolder folder) {
        return read(folder).filter(mark -> mark.restored() && mark.place().matches(FolderPlace.of(folder.path())));
    }

    private static boolean fits(Mark mark, VenueFolder folder) {
        // A site's further machines start from the first one's folder, each with its own machine.conf.
        int node = node(folder);
        if (node > 0 && mark.node() <= 0) {
            return true;
        }
        // A disk snapshot keeps inodes, and shows only by the original that is still there.
        return mark.place().matches(FolderPlace.of(folder.path()))
                && original(folder)
                        .filter(other ->
                                mark.place().matches(FolderPlace.of(other.path())) || hasReplaced(other, folder))
                        .isEmpty();
    }

    /** After a folder was moved aside, a restored one may have been declared live in its place. */
    private static boolean hasReplaced(VenueFolder other, VenueFolder folder) {
        return read(other)
                        .filter(mark -> !mark.restored() && mark.place().matches(FolderPlace.of(other.path())))
                        .isPresent()
                && isSameVenue(other, folder);
    }

    public static boolean isSameVenue(VenueFolder one, VenueFolder other) {
        return Files.isReadable(one.masterKey())
                && Files.isReadable(other.masterKey())
                && one.secret("same venue").equals(other.secret("same venue"));
    }

    /** The folder that this one was copied from, if it is still on this machine. */
    public static Optional<VenueFolder> original(VenueFolder folder) {
        return read(folder)
                .filter(mark -> !mark.livePath().isEmpty())
                .map(mark -> Path.of(mark.livePath()))
                .filter(path -> VenueFolder.isVenue(path) && !isSame(path, folder.path()))
                .map(VenueFolder::new);
    }

    private static boolean isSame(Path one, Path other) {
        return Unchecked.get(() -> Files.isSameFile(one, other));
    }

    /** Marks a folder as live where it is now. An unchanged mark is not written again, so this works on a full disk. */
    public static void markLive(VenueFolder folder) {
        Mark mark = new Mark(false, folder.path().toString(), FolderPlace.of(folder.path()), node(folder), List.of());
        if (!read(folder).equals(Optional.of(mark))) {
            write(folder, mark);
        }
    }

    /** Returns the file that names the folder's timeline in the archive. A folder that takes over from another deletes it. */
    public static Path timelineFile(VenueFolder folder) {
        return folder.run().resolve("timeline.json");
    }

    /** Marks a folder as a copy. @param ownStores locations that were empty and now hold the backup's stores */
    public static void markRestored(VenueFolder folder, String livePath, Collection<String> ownStores) {
        List<String> digests = ownStores.stream().map(LiveMark::digest).toList();
        write(folder, new Mark(true, livePath, FolderPlace.of(folder.path()), NO_NODE, digests));
    }

    /** A folder gets a new mark when it has just been created, restored or copied, so its files may still be only in memory. */
    private static void write(VenueFolder folder, Mark mark) {
        sync(folder.path());
        JsonFile.write(file(folder), mark);
    }

    private static void sync(Path path) {
        File[] children = Files.isSymbolicLink(path) ? null : path.toFile().listFiles();
        for (File child : children == null ? new File[0] : children) {
            sync(child.toPath());
        }
        try {
            if (Files.isReadable(path) && (children != null || Files.isRegularFile(path))) {
                JsonFile.sync(path);
            }
        } catch (IOException e) {
            // A running venue renames its temporary files.
            if (Files.exists(path)) {
                throw new UserError(ExitCode.FAILED, path + " cannot be synced: " + e.getMessage(), e);
            }
        }
    }

    /** Where the mark in a folder says that the live venue is; empty text without one. */
    public static String livePath(VenueFolder folder) {
        return read(folder).map(Mark::livePath).orElse("");
    }

    /** Whether the restore that made this folder has filled a store, which no other venue was using then. */
    static boolean ownsStore(VenueFolder folder, String location) {
        return restoredHere(folder)
                .filter(mark -> mark.ownStores().contains(digest(location)))
                .isPresent();
    }

    /** @param action what a copy must not do, such as "promote a site" @throws UserError if the folder {@link #isCopy} */
    public static void refuseCopy(VenueFolder folder, String action) {
        if (isCopy(folder)) {
            throw new UserError(
                    ExitCode.CONFLICT, folder.path() + " is a copy and cannot " + action + "; " + remedy(folder));
        }
    }

    static String remedy(VenueFolder folder) {
        return "if it replaces the original, run: calx venue go-live --dir " + VenueFolder.quoted(folder.path());
    }

    private static int node(VenueFolder folder) {
        return Files.exists(folder.machineConfig())
                ? ConfigFile.read(folder.machineConfig(), Set.of("node")).whole("node", 0, Integer.MAX_VALUE)
                : NO_NODE;
    }

    private static String digest(String location) {
        return UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static Optional<Mark> read(VenueFolder folder) {
        return JsonFile.read(file(folder), Mark.class);
    }

    private static Path file(VenueFolder folder) {
        return folder.path().resolve(FILE);
    }
}
