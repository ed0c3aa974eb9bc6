package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code calx test} in a checkout of three small modules: one with a failed test, one above it, one that is no Java. */
class TestCommandTest {
    @TempDir
    Path checkout;

    @Test
    void failedModuleHidesNoOther() throws IOException {
        copy("calx");
        copy("packaging");
        String pom = Files.readString(Launcher.root().resolve("pom.xml"));
        write("pom.xml", pom.replaceFirst("(?s)<modules>.*</modules>", modules("below", "above", "broken")));
        module("below", "", "org.junit.jupiter.api.Assertions.assertEquals(\"<a>\", \"b & c\");");
        module(
                "above",
                "<dependencies><dependency><groupId>org.calx</groupId><artifactId>below</artifactId>"
                        + "<version>${project.version}</version></dependency></dependencies>",
                "");
        module("broken", "", "no Java");
        write(".ci/lint", "#!/bin/sh\nexit 1\n");
        assertThat(checkout.resolve(".ci/lint").toFile().setExecutable(true)).isTrue();

        try (Running test = Launcher.startIn(checkout, "test")) {
            assertThat(test.exitCode()).isEqualTo(1);
            assertThat(test.output())
                    .endsWith(
                            "failed: check: format",
                            "failed: check: lint",
                            "failed: org.calx.below.SmallTest: holds",
                            "1 passed, 1 failed");
            assertThat(test.errors()).anyMatch(line -> line.contains("calx: Maven could not build everything"));
        }
    }

    private void module(String name, String dependencies, String statement) throws IOException {
        write(name + "/pom.xml", """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <parent><groupId>org.calx</groupId><artifactId>calx</artifactId><version>0.1.0-SNAPSHOT</version></parent>
                  <artifactId>%s</artifactId>
                  %s
                </project>
                """.formatted(name, dependencies));
        write(name + "/src/test/java/org/calx/" + name + "/SmallTest.java", """
                package org.calx.%s;
                class SmallTest {
                    @org.junit.jupiter.api.Test
                    void holds() {
                        %s
                    }
                }
                """.formatted(name, statement));
    }

    private static String modules(String... names) {
        return "<modules><module>" + String.join("</module><module>", List.of(names)) + "</module></modules>";
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void copy(String name) throws IOException {
        Path source = Launcher.root().resolve(name);
        try (Stream<Path> paths = Files.walk(source)) {
            for (Path path : (Iterable<Path>) paths::iterator) {
                Files.copy(path, checkout.resolve(Launcher.root().relativize(path)));
            }
        }
    }
}
