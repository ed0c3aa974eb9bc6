package org.calx.acceptance.sdk.generator;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.calx.testkit.process.Launcher;

/** A released record gains no components, which would break its constructor and its patterns. Java programs read later fields from the JSON. */
final class ReleasedRecords {
    private static final String PREFIX = "java org.calx.sdk.api.";
    private static final Set<String> MEMBERS = read();

    private ReleasedRecords() {}

    /** Whether a record, named below the SDK's package, has been released without a component. */
    static boolean lacks(String type, String component) {
        return MEMBERS.contains(PREFIX + type + " is a java.lang.Record")
                && !MEMBERS.contains(PREFIX + type + " " + component + "()");
    }

    private static Set<String> read() {
        Set<String> members = new HashSet<>();
        try (Stream<Path> releases =
                Files.list(Launcher.root().resolve("testing/acceptance/src/test/resources/released"))) {
            for (Path file : releases.map(folder -> folder.resolve("surface.txt.gz"))
                    .filter(Files::exists)
                    .toList()) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> line.startsWith(PREFIX))
                            .forEach(line -> members.add(line.split(":")[0]));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return members;
    }
}
