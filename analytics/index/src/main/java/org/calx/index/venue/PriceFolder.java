package org.calx.index.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A folder into which an operator drops price files. Hidden files, editors' leftovers and subfolders are ignored. */
public final class PriceFolder {
    private final Path folder;
    private Map<Path, String> seen = Map.of();
    private Map<Path, String> accepted = Map.of();

    public PriceFolder(Path folder) {
        this.folder = folder;
    }

    /** Scans the folder. A change counts once two scans agree, so that a file is not read while it is being copied. @return whether one has */
    public boolean scan() throws IOException {
        Map<Path, String> before = seen;
        seen = versions();
        if (!seen.equals(before) || seen.equals(accepted)) {
            return false;
        }
        accepted = seen;
        return true;
    }

    /** Whether the files of the last scan are those of {@link #files}. */
    public boolean isSettled() {
        return seen.equals(accepted);
    }

    /** The files as of the last change, sorted by name. */
    public List<Path> files() {
        return List.copyOf(accepted.keySet());
    }

    private Map<Path, String> versions() throws IOException {
        Map<Path, String> versions = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path file : entries.filter(PriceFolder::isPriceFile).toList()) {
                    addVersion(file, versions);
                }
            }
        }
        return versions;
    }

    private static boolean isPriceFile(Path file) {
        return !file.getFileName().toString().matches("[.~].*|.*(~|\\.part|\\.tmp)") && Files.isRegularFile(file);
    }

    private static void addVersion(Path file, Map<Path, String> versions) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            versions.put(file, attributes.size() + " " + attributes.lastModifiedTime());
        } catch (NoSuchFileException _) {
            versions.remove(file);
        }
    }
}
