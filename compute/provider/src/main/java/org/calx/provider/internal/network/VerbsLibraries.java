package org.calx.provider.internal.network;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.jspecify.annotations.NullMarked;

/** The host's libraries for RDMA verbs. Without them in its image, NCCL falls back to TCP and reports no error. */
@NullMarked
public final class VerbsLibraries {
    private static final String DRIVERS = "etc/libibverbs.d";
    private static final String MAIN = "libibverbs.so.1";
    private static final String FOLDER = "/usr/lib/calx-verbs/";
    private static final String CACHE_LINE =
            "\\s*lib(ibverbs|rdmacm|mlx5|efa|nl-3|nl-route-3)\\.so\\.\\d+ \\(.*64.*\\) => /.*";

    private VerbsLibraries() {}

    /** Whether the system below a root folder has drivers for verbs. */
    public static boolean areIn(Path root) {
        return Files.isDirectory(root.resolve(DRIVERS))
                && !Disk.list(root.resolve(DRIVERS)).isEmpty();
    }

    /** The host's files by their paths in a container. An image that has its own drivers gets none. */
    public static Map<String, Path> mountsFor(Tools tools, Path imageRoot) {
        Map<String, Path> mounts = new TreeMap<>();
        if (areIn(imageRoot) || !areIn(Path.of("/"))) {
            return mounts;
        }
        List<Path> libraries = tools.with("PATH", tools.environment().get("PATH") + ":/sbin")
                .run("ldconfig", "-p")
                .lines()
                .filter(line -> line.matches(CACHE_LINE))
                .map(line -> Path.of(line.substring(line.indexOf('/'))))
                .toList();
        // A driver that is not in its usual folder is looked for on the loader's path.
        Stream<Path> drivers = libraries.stream()
                .filter(library -> library.endsWith(MAIN))
                .flatMap(library -> Disk.list(library.resolveSibling("libibverbs")).stream());
        Stream.concat(libraries.stream(), drivers)
                .forEach(file -> mounts.putIfAbsent(FOLDER + file.getFileName(), file));
        mounts.put("/" + DRIVERS, Path.of("/" + DRIVERS));
        return mounts;
    }
}
