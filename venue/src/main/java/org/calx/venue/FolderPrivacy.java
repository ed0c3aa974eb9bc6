package org.calx.venue;

import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.PrivateFiles;

/** Closes a venue's folder to other users, without cutting off those who were given a part of it, such as a bank's connector. */
final class FolderPrivacy {
    /** What no other user needs, even if an operator has opened the folder to some. */
    private static final Pattern INTERNAL = Pattern.compile("keys|services|site|run|log|fix|machines|node-\\d+");

    /** Reaches {@code bank/NAME/in} and one level more. */
    private static final int SHARED_DEPTH = 3;

    private FolderPrivacy() {}

    /** Older releases left the folder readable by all; that is changed once. @param notices takes what has changed */
    static void apply(VenueFolder folder, Consumer<String> notices) {
        try {
            List<Path> children = StrictFiles.content(folder.path());
            children.stream().filter(FolderPrivacy::isInternal).forEach(PrivateFiles::restrict);
            PosixFileAttributes top = attributes(folder.path());
            if (top.permissions().contains(OTHERS_READ)) {
                notices.accept(close(folder.path(), top, children));
            }
        } catch (IOException | UncheckedIOException e) {
            notices.accept(folder.path() + " stays open to other users: " + e.getMessage());
        }
    }

    /** A folder that this user may not enter would look empty. @throws UserError naming its owner */
    static void requireAccess(Path path) {
        Path nearest = path.toAbsolutePath();
        while (!Files.exists(nearest) && nearest.getParent() != null) {
            nearest = nearest.getParent();
        }
        if (Files.isDirectory(nearest) && !Files.isExecutable(nearest)) {
            try {
                String owner = Files.getOwner(nearest).getName();
                throw new UserError(
                        ExitCode.FAILED,
                        "%s is private to the user %s; run the command as the venue's user, who must own its folder"
                                .formatted(nearest, owner));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static String close(Path folder, PosixFileAttributes top, List<Path> children) throws IOException {
        List<Path> shared = new ArrayList<>();
        for (Path child : children) {
            if (!isInternal(child) && isShared(child, top, SHARED_DEPTH)) {
                shared.add(child);
            }
        }
        Set<PosixFilePermission> permissions = top.permissions();
        if (shared.isEmpty()) {
            permissions.removeIf(permission -> !permission.name().startsWith("OWNER"));
            Files.setPosixFilePermissions(folder, permissions);
            return "the folder " + folder
                    + " is now private to its owner; if other users need a part of it, run: chmod 711 "
                    + VenueFolder.quoted(folder);
        }
        // A link may lead to a file that other programs read, such as a certificate.
        children.stream()
                .filter(child -> !shared.contains(child) && !Files.isSymbolicLink(child))
                .forEach(PrivateFiles::restrict);
        permissions.removeAll(Set.of(OTHERS_READ, OTHERS_WRITE));
        Files.setPosixFilePermissions(folder, permissions);
        return "the folder " + folder + " is now private to its owner, except for what other users write to: "
                + String.join(
                        ", ",
                        shared.stream()
                                .map(path -> path.getFileName().toString())
                                .toList());
    }

    /** Whether a folder in this tree has another owner or group than the venue's, or lets more users write. An ACL shows in the group's bits. */
    private static boolean isShared(Path path, PosixFileAttributes top, int depth) throws IOException {
        PosixFileAttributes own = attributes(path);
        if (!own.isDirectory()) {
            return false;
        }
        if (!own.owner().equals(top.owner())
                || !own.group().equals(top.group())
                || own.permissions().contains(OTHERS_WRITE)
                || own.permissions().contains(GROUP_WRITE) && !top.permissions().contains(GROUP_WRITE)) {
            return true;
        }
        try (Stream<Path> children = depth == 0 ? Stream.empty() : Files.list(path)) {
            for (Path child : children.toList()) {
                if (isShared(child, top, depth - 1)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isInternal(Path path) {
        return INTERNAL.matcher(path.getFileName().toString()).matches();
    }

    private static PosixFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }
}
