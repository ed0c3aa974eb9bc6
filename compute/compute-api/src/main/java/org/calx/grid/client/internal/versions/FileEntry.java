package org.calx.grid.client.internal.versions;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A file, folder or link in a version.
 *
 * @param path relative to the top folder, whose own path is empty
 * @param type the type flag of tar
 * @param link the target of a symbolic link, or the path that a file is a hard link of; otherwise empty
 * @param chunks the content of a file
 */
public record FileEntry(String path, char type, int mode, long modifiedS, String link, List<Chunk> chunks) {
    /** The type of a regular file. */
    public static final char FILE = '0';
    /** The type of a symbolic link. */
    public static final char SYMLINK = '2';
    /** The type of a folder. */
    public static final char FOLDER = '5';

    /** Only tar has this type. In a version, each hard link is a file with the same chunks. */
    static final char HARD_LINK = '1';

    static final int MODE_MASK = 0xfff;

    /** Removes empty parts and single dots from a path, and rejects one that leads upwards. */
    public static String normalize(String path) {
        List<String> parts = Stream.of(path.split("/"))
                .filter(part -> !part.isEmpty() && !".".equals(part))
                .toList();
        FormatException.require(!parts.contains("..") && path.indexOf(0) < 0, "a path leads out of its folder");
        return String.join("/", parts);
    }

    /** Encodes a text as UTF-8, with one character for each byte. */
    public static String encode(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** Decodes a stored path as UTF-8. */
    public static String decode(String path) {
        return new String(path.getBytes(ISO_8859_1), UTF_8);
    }

    /** Returns the path of the folder that contains a path. */
    public static String parentOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns the size of its content. */
    public long bytes() {
        return chunks.stream().mapToLong(Chunk::bytes).sum();
    }

    /** Returns whether it is at a path, or below it. */
    public boolean isWithin(String top) {
        return top.isEmpty() || path.equals(top) || path.startsWith(top + "/");
    }

    FileEntry withChunks(List<Chunk> content) {
        return new FileEntry(path, type, mode, modifiedS, link, List.copyOf(content));
    }

    /** Gives a hard link the type and content of its target. */
    FileEntry resolve(Map<String, FileEntry> entries) {
        if (type != HARD_LINK) {
            return this;
        }
        FileEntry target = entries.get(normalize(link));
        FormatException.require(target != null && target.type != HARD_LINK, "a hard link has no target");
        return new FileEntry(
                path, target.type, mode, modifiedS, target.type == FILE ? target.path : target.link, target.chunks);
    }
}
