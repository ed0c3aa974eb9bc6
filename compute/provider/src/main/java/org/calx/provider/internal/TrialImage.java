package org.calx.provider.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/** The image in which an engine proves that it runs images. It is made of this machine's own programs, so it needs no registry. */
public final class TrialImage {
    /** Engines build the image of this name instead of pulling it, and keep it until the name changes. */
    public static final String NAME = "localhost/calx-trial:2";

    private static final List<String> PROGRAMS =
            List.of("sh", "cat", "cp", "dirname", "env", "grep", "id", "ln", "mkdir", "mv", "rm", "sed", "sleep", "tr");

    /** What NVIDIA's libraries and the agent's Java need. */
    private static final List<String> C_LIBRARIES = List.of(
            "libm.so.6", "libdl.so.2", "libpthread.so.0", "librt.so.1", "libz.so.1", "libstdc++.so.6", "libgcc_s.so.1");

    private static final Pattern PATH = Pattern.compile("/\\S+");

    private TrialImage() {}

    /**
     * Writes the image's files, unless they are there.
     *
     * @return the folder that was given
     */
    public static Path build(Tools tools, Path root) {
        if (Disk.text(root.resolve("marker")).filter(NAME::equals).isPresent()) {
            return root;
        }
        List<String> programs = PROGRAMS.stream()
                .flatMap(name -> tools.find(name).stream())
                .map(Path::toString)
                .toList();
        Set<String> libraries = new TreeSet<>();
        for (String program : programs) {
            PATH.matcher(tools.attempt(List.of("ldd", program), "").text())
                    .results()
                    .map(MatchResult::group)
                    .forEach(libraries::add);
        }
        List.copyOf(libraries).stream()
                .flatMap(library -> C_LIBRARIES.stream().map(Path.of(library)::resolveSibling))
                .filter(Files::exists)
                .forEach(library -> libraries.add(library.toString()));
        Stream.of("bin", "etc", "tmp").forEach(name -> Disk.folder(root.resolve(name), "rwxr-xr-x"));
        copy(tools, List.of("-t", root.resolve("bin").toString()), programs);
        copy(tools, List.of("--parents", "-t", root.toString()), List.copyOf(libraries));
        tools.run("chmod", "-R", "a+rX", root.toString());
        Disk.writePublic(root.resolve("marker"), NAME + "\n");
        return root;
    }

    private static void copy(Tools tools, List<String> options, List<String> files) {
        List<String> command = new ArrayList<>(List.of("cp", "-L"));
        command.addAll(options);
        command.addAll(files);
        if (!files.isEmpty()) {
            tools.run(command, "");
        }
    }
}
