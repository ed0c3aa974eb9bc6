package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.provider.Disk;

/** What the {@link Sandbox} shows of this machine, as an empty image with volumes. A job without an image runs in it on a {@link TenantKernel}. */
final class HostImage {
    private static final int USER = 1000;

    private HostImage() {}

    static Image create(Path agentFolder) {
        Path files = Disk.folder(agentFolder.resolve("host-image/layer/files"), "rwxr-xr-x");
        Disk.folder(Disk.folder(files.resolve("etc"), "rwxr-xr-x").resolve("ssl"), "rwxr-xr-x");
        Map<String, String> env =
                Map.of("PATH", "/work/.local/bin:" + Sandbox.PATH, "LANG", "C.UTF-8", "PIP_BREAK_SYSTEM_PACKAGES", "1");
        return new Image(
                List.of(files), env, USER + ":" + USER, USER, USER, "/work", Optional.empty(), "/", EntryPoint.NONE);
    }

    /** As in {@link Containers.Start}. */
    static List<String> volumes() {
        return Sandbox.words(Sandbox.SYSTEM + " /etc/ssl/certs").stream()
                .filter(path -> Files.exists(Path.of(path)))
                .map(path -> path + ":" + path + ":ro")
                .toList();
    }
}
