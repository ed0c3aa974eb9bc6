package org.calx.gateway.internal.download;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A checkout or an unpacked package. Only files that match a pattern here are published, since an operator may keep others beside them.
 *
 * @param javaHome the runtime on which it runs
 */
record Installation(Path root, boolean isCheckout, Path javaHome) {
    /** A folder of a package, where a checkout has it, and the files to take from it. */
    private record Folder(String inPackage, String inCheckout, String files, int depth) {}

    private static final int MAX_DEPTH = 6;
    private static final List<Folder> PROGRAM = List.of(
            new Folder("", "", "LICENSE", 1),
            new Folder("app/", "app/target", "calx\\.jar|commit\\.txt", 1),
            new Folder("app/lib/", "app/target/lib", ".*\\.jar", 1),
            new Folder("bin/", "packaging/installed", "calx", 1),
            new Folder("launcher/", "packaging", "commands\\.txt", 1),
            new Folder("launcher/", "packaging/launcher", "common\\.sh", 1),
            new Folder("launcher/", "packaging/installed", "install\\.(sh|ps1)", 1),
            new Folder("launcher/", "packaging/systemd", "calx-provider\\.service", 1),
            new Folder("legal/", "packaging/legal", ".*\\.txt", 1),
            new Folder("python/", "sdk/python", "pyproject\\.toml", 1),
            new Folder("python/examples/", "sdk/python/examples", ".*\\.(py|ipynb)", 2),
            new Folder("python/src/", "sdk/python/src", "calx\\w*/(.*\\.(py|j2|json)|py\\.typed)", MAX_DEPTH));

    /** What running a program needs of a JDK, and its licences. */
    private static final String RUNTIME = "bin/java|release|NOTICE|legal/.*"
            + "|conf/((logging|jaxp)\\.properties|security/(java\\.security|policy/.*\\.policy))"
            + "|lib/(.*\\.so|modules|jvm\\.cfg|tzdb\\.dat|jspawnhelper|jfr/.*\\.jfc|server/classes_coh\\.jsa"
            + "|security/(cacerts|blocked\\.certs|public_suffix_list\\.dat))";

    /** That of this process; empty if it does not run from {@code calx.jar}. */
    static Optional<Installation> running() {
        Path jar = Path.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)[0])
                .toAbsolutePath();
        boolean isCheckout = jar.endsWith("app/target/calx.jar");
        if (!isCheckout && !jar.endsWith("app/calx.jar")) {
            return Optional.empty();
        }
        Path root = jar.resolveSibling(isCheckout ? "../.." : "..").normalize();
        return Optional.of(new Installation(root, isCheckout, Path.of(System.getProperty("java.home"))));
    }

    /** The files that are the same on every system, by their path in a package. */
    SortedMap<String, Path> program() throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Folder folder : PROGRAM) {
            Path from = root.resolve(isCheckout ? folder.inCheckout : folder.inPackage);
            files.putAll(find(from, folder.files, folder.depth, folder.inPackage));
        }
        return files;
    }

    /** The files of each runtime, by a platform such as {@code linux-x64}: this process's, and those in {@code runtimes}. */
    Map<String, SortedMap<String, Path>> runtimes() throws IOException {
        String own = System.getProperty("os.name").toLowerCase(Locale.ROOT) + "-"
                + System.getProperty("os.arch").replace("amd64", "x64");
        Map<String, SortedMap<String, Path>> runtimes = new TreeMap<>();
        for (String platform : List.of("linux-x64", "linux-aarch64")) {
            Path added = root.resolve("runtimes").resolve(platform);
            if (Files.isDirectory(added) || platform.equals(own)) {
                runtimes.put(
                        platform, find(Files.isDirectory(added) ? added : javaHome, RUNTIME, MAX_DEPTH, "runtime/"));
            }
        }
        return runtimes;
    }

    /** Follows links, because distributions keep a JDK's configuration in {@code /etc}. */
    private static SortedMap<String, Path> find(Path folder, String pattern, int depth, String prefix)
            throws IOException {
        Pattern wanted = Pattern.compile(pattern);
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> all =
                Files.find(folder, depth, (_, file) -> file.isRegularFile(), FileVisitOption.FOLLOW_LINKS)) {
            all.filter(file ->
                            wanted.matcher(folder.relativize(file).toString()).matches())
                    .forEach(file -> files.put(prefix + folder.relativize(file), file));
        }
        return files;
    }
}
