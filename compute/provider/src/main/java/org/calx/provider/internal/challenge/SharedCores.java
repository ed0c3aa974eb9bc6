package org.calx.provider.internal.challenge;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds cores that are offered twice, by one agent or by several that can see each other's processes. */
public final class SharedCores {
    private static final String CORES_FIELD = "Cpus_allowed_list:";

    private SharedCores() {}

    /**
     * Returns whether two {@link Solver} threads are pinned to one of these cores now.
     *
     * @param cores the kernel's numbers
     */
    public static boolean existAmong(List<String> cores) {
        List<String> used = numberedFolders(new File("/proc"))
                .flatMap(process -> numberedFolders(new File(process, "task")))
                .flatMap(thread -> coreOfSolver(thread.toPath()))
                .filter(cores::contains)
                .toList();
        return Set.copyOf(used).size() < used.size();
    }

    private static Stream<File> numberedFolders(File parent) {
        return Stream.ofNullable(parent.listFiles((_, name) -> Character.isDigit(name.charAt(0))))
                .flatMap(Stream::of);
    }

    /** A tenant can give its threads any name, so only those of the agent's user count. */
    private static Stream<String> coreOfSolver(Path thread) {
        try {
            if (!Solver.THREAD_NAME.equals(
                            Files.readString(thread.resolve("comm")).strip())
                    || !Files.getOwner(thread).equals(Files.getOwner(Path.of("/proc/self")))) {
                return Stream.empty();
            }
            return Files.readAllLines(thread.resolve("status")).stream()
                    .filter(line -> line.startsWith(CORES_FIELD))
                    .map(line -> line.substring(CORES_FIELD.length()).strip());
        } catch (IOException ended) {
            return Stream.empty();
        }
    }
}
