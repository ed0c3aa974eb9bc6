package org.calx.grid.client.internal.versions;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The latest version with one writer's changes. Where others have changed a path too, this writer wins.
 *
 * @param clashes the files and links of the latest version that others have changed, and that the result has lost
 */
@NullMarked
public record Merge(Version result, SortedSet<String> clashes) {
    /**
     * Merges by path.
     *
     * @param base what the writer began with
     * @param own what it has made of that
     */
    public static Merge of(Version base, Version own, Version latest) {
        Merge merge = new Merge(new Version(new TreeMap<>(latest.entries())), new TreeSet<>());
        SortedSet<String> paths = new TreeSet<>(base.entries().keySet());
        paths.addAll(own.entries().keySet());
        for (String path : paths) {
            FileEntry before = base.entries().get(path);
            FileEntry written = own.entries().get(path);
            FileEntry other = latest.entries().get(path);
            if (!hasSameContent(before, written)) {
                merge.replace(path, written, hasSameContent(before, other));
                if (written != null) {
                    merge.addParents(path, own);
                }
            } else if (written != null && !written.equals(before) && hasSameContent(written, other)) {
                // A new time or mode must not undo what another writer has written.
                merge.result.entries().put(path, written);
            }
        }
        for (String path : List.copyOf(merge.result.entries().keySet())) {
            if (Version.hasFolder(path, merge.result.entries())) {
                merge.addParents(path, latest);
            } else {
                merge.replace(path, null, false);
            }
        }
        return merge;
    }

    private void replace(String path, @Nullable FileEntry entry, boolean isKnownToWriter) {
        FileEntry old =
                entry == null ? result.entries().remove(path) : result.entries().put(path, entry);
        if (old != null && old.type() != FileEntry.FOLDER && !isKnownToWriter && !hasSameContent(old, entry)) {
            clashes.add(path);
        }
    }

    /** A folder that one side has deleted stays for what the other has put into it. */
    private void addParents(String path, Version source) {
        for (String parent = FileEntry.parentOf(path); !parent.isEmpty(); parent = FileEntry.parentOf(parent)) {
            FileEntry present = result.entries().get(parent);
            if (present == null || present.type() != FileEntry.FOLDER) {
                replace(parent, source.entries().get(parent), false);
            }
        }
    }

    private static boolean hasSameContent(@Nullable FileEntry first, @Nullable FileEntry second) {
        if (first == null || second == null) {
            return first == null && second == null;
        }
        if (first.type() != second.type() || first.bytes() != second.bytes()) {
            return false;
        }
        if (first.type() != FileEntry.FILE) {
            return first.link().equals(second.link());
        }
        for (int index = 0; index < first.chunks().size(); index++) {
            Chunk chunk = first.chunks().get(index);
            // A plain tar archive cuts a file elsewhere, which leaves only the time to compare.
            if (chunk.bytes() != second.chunks().get(index).bytes()) {
                return first.modifiedS() == second.modifiedS();
            }
            if (!chunk.sha256().equals(second.chunks().get(index).sha256())) {
                return false;
            }
        }
        return true;
    }
}
