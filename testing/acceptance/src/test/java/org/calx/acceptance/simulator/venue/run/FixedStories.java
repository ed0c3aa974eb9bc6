package org.calx.acceptance.simulator.venue.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.calx.testkit.process.Launcher;

/** The stories of {@code testing/stories.txt}, each as options of {@code calx simulate venue}. */
final class FixedStories {
    private FixedStories() {}

    static List<String> all() throws IOException {
        return read(Launcher.root().resolve("testing/stories.txt"));
    }

    static List<String> small() throws IOException {
        return all().stream().filter(options -> options.contains("--small")).toList();
    }

    /** Returns the paragraphs of a file without its comments, each on one line. */
    static List<String> read(Path file) throws IOException {
        String text = Files.readString(file).replaceAll("(?m)^#.*\\R", "").strip();
        return Stream.of(text.split("\\n\\s*\\n"))
                .map(paragraph -> paragraph.replaceAll("\\s+", " "))
                .toList();
    }
}
