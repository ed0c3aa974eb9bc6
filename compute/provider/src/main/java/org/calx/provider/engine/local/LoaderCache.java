package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/**
 * Enters the driver's libraries in a container's {@code /etc/ld.so.cache}, as NVIDIA's toolkit does, so that no variable of a job hides them.
 * Unlike the toolkit's hook, {@code ldconfig} runs in the container with the tenant's rights.
 */
final class LoaderCache {
    /** Lists the driver's folders, for the tenant's own runs of {@code ldconfig} too. */
    static final String FOLDERS = Login.FOLDER + "/gpu.conf";

    /** The container's first command. Its user may own only the cache, and not the folder. */
    static final String UPDATE = """
        if [ -w /etc/ld.so.cache ]; then
          for ldconfig in /sbin/ldconfig %s/ldconfig; do
            $ldconfig -X -C /dev/shm/.calx-cache $(cat %s) && [ -s /dev/shm/.calx-cache ] || continue
            cat /dev/shm/.calx-cache >/etc/ld.so.cache
            rm /dev/shm/.calx-cache
            break
          done >/dev/null 2>&1
        fi
        """.formatted(Login.FOLDER, FOLDERS);

    private LoaderCache() {}

    /** Prepares a container that has mounted libraries, and returns its first command. Any other gets none. */
    static String install(
            Tools tools, ImageAdditions additions, Path folder, GpuAccess gpus, Optional<String> compatibility) {
        if (gpus.mounts().isEmpty()) {
            return "";
        }
        additions.openLoaderCache();
        prepare(tools, folder, gpus, compatibility);
        return UPDATE;
    }

    /**
     * Fills the folder that the container has at {@link Login#FOLDER}.
     *
     * @param compatibility the image's folder of libraries that come before the driver's
     */
    static void prepare(Tools tools, Path folder, GpuAccess gpus, Optional<String> compatibility) {
        gpus.link(folder.resolve("gpu"));
        Disk.writePublic(
                folder.resolve("gpu.conf"),
                compatibility.map(first -> first + "\n").orElse("") + GpuAccess.LIBRARIES + "\n");
        // For an image without one. It is linked statically, and Ubuntu wraps it in a script.
        Stream.of("/sbin/ldconfig.real", "/sbin/ldconfig")
                .filter(program -> Files.exists(Path.of(program)))
                .findFirst()
                .ifPresent(program ->
                        tools.run("install", program, folder.resolve("ldconfig").toString()));
    }
}
