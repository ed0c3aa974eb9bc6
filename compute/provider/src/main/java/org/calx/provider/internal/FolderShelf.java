package org.calx.provider.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.calx.api.internal.file.DurableFiles;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/**
 * Where an engine keeps a working folder after its lease. Moving it there takes no time and no space, whatever its size.
 *
 * @param source the working folder, or the file of the file system that has it
 * @param shelf a folder on the same file system, which is closed to tenants
 */
public record FolderShelf(Path source, Path shelf) {
    /** The shelf's usual name. */
    public static final String NAME = ".calx-kept";

    /** The lazy unmount ends the mount with tar, however that ends. Sorted names give the same bytes each time. */
    private static final String PACK = """
        export LC_ALL=C
        if [ -f "$0" ]; then
          mkdir -p "$0.mount" && mount -t ext4 -o loop,ro,nosuid,nodev,noexec "$0" "$0.mount" || exit 3
          cd "$0.mount" && umount -l "$0.mount" || exit 3
          folder=work
        else
          folder=$0
        fi
        exec tar -cf - --format=gnu --sparse --sort=name --one-file-system --ignore-failed-read \\
          --numeric-owner --owner=0 --group=0 --mode=a-s -C "$folder" .
        """;

    /** For a scratch folder that lies beside those of other leases. */
    public static FolderShelf beside(Path scratch) {
        return new FolderShelf(scratch.resolve("work"), scratch.resolveSibling(NAME));
    }

    /**
     * Takes the folder out of its lease, whose processes must have ended.
     *
     * @param target a new name on the shelf
     * @throws IOException if it is on another file system, as a folder in memory is
     */
    public void moveTo(Path target) throws IOException {
        Disk.folder(shelf, "rwx------");
        DurableFiles.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A program that prints a shelved folder as a tar archive. It follows no link. */
    public static ProcessBuilder packer(Path shelved) {
        return Tools.system().only("PATH").builder(List.of("sh", "-c", PACK, shelved.toString()));
    }
}
