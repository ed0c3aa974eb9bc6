package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/lint} in a small checkout. */
@Tag("system")
class LintTest {
    private static final String UNUSED_IMPORT = "import java.util.List;\n\nclass %s {}\n";
    private static final int MAX_ARGUMENT_BYTES = 128 * 1024;

    @TempDir
    Path checkout;

    @BeforeEach
    void writeCheckout() throws IOException {
        for (String name : List.of(
                "mvnw",
                ".mvn/wrapper/maven-wrapper.properties",
                ".ci/lint",
                ".ci/checkstyle.xml",
                ".ci/checkstyle/pom.xml",
                ".ci/nullaway/pom.xml",
                "packaging/launcher/common.sh",
                "packaging/launcher/fetch.sh",
                "packaging/launcher/jdk.sh")) {
            Files.createDirectories(checkout.resolve(name).getParent());
            Files.copy(Launcher.root().resolve(name), checkout.resolve(name));
        }
        write(".ci/lint-baseline.txt", "org/calx/Old.java\n");
        write("pom.xml", "<module>m</module>\n");
    }

    /** Checkstyle exits with the number of findings, and 256 is 0 to a shell. */
    @Test
    void checksEveryNewFileOfAListThatIsTooLongForOneArgument() throws IOException {
        String folder = "m/src/main/java/" + ("p".repeat(200) + "/").repeat(3);
        int files = 256;
        assertThat(files * folder.length()).isGreaterThan(MAX_ARGUMENT_BYTES);
        for (int i = 0; i < files; i++) {
            write(folder + "New" + i + ".java", UNUSED_IMPORT.formatted("New" + i));
        }
        write("m/src/main/java/org/calx/Old.java", UNUSED_IMPORT.formatted("Old"));

        try (Running lint = lint(Map.of(), "java")) {
            assertThat(lint.exitCode()).as("%s", lint.errors()).isEqualTo(1);
            assertThat(lint.output())
                    .filteredOn(line -> line.contains("[UnusedImports]"))
                    .hasSize(files)
                    .noneMatch(line -> line.contains("Old.java"));
        }
    }

    @Test
    void findsANullOnlyInMarkedClassesAndPackages() throws IOException {
        Launcher.assumePackaged();
        Files.createSymbolicLink(checkout.resolve("app"), Launcher.root().resolve("app"));
        String mark = "@org.jspecify.annotations.NullMarked ";
        String returnsNull = "class %s { %s String name() { return null; } }";
        write("m/src/main/java/Marked.java", mark + returnsNull.formatted("Marked", ""));
        write("m/src/main/java/Unmarked.java", returnsNull.formatted("Unmarked", ""));
        write(
                "m/src/main/java/Declared.java",
                mark + returnsNull.formatted("Declared", "@org.jspecify.annotations.Nullable"));
        write("m/src/main/java/p/package-info.java", mark + "package p;");
        write("m/src/main/java/p/InPackage.java", "package p; " + returnsNull.formatted("InPackage", ""));

        try (Running lint = lint(Map.of(), "java")) {
            assertThat(lint.exitCode()).as("%s", lint.errors()).isEqualTo(1);
            assertThat(lint.output())
                    .filteredOn(line -> line.contains("[NullAway]"))
                    .map(line -> line.split(":")[0])
                    .containsExactlyInAnyOrder("m/src/main/java/Marked.java", "m/src/main/java/p/InPackage.java");
        }
    }

    @Test
    void requiresTheNullMarkOfANewClassButNotOfAMovedOne() throws IOException {
        write("m/src/main/java/old/Moved.java", "class Moved {}\n");
        String commitAndMove = "cd \"$1\" && git init -q && git add . && git -c user.name=test"
                + " -c user.email=test@example.com commit -qm first && mv m/src/main/java/old m/src/main/java/new";
        try (Running git = Launcher.shell(Map.of(), commitAndMove, checkout.toString())) {
            assertThat(git.exitCode()).as("%s", git.errors()).isZero();
        }
        write("m/src/main/java/Added.java", "class Added {}\n");

        try (Running lint = lint(Map.of(), "java")) {
            assertThat(lint.exitCode()).as("%s", lint.errors()).isEqualTo(1);
            assertThat(lint.output()).containsExactly("m/src/main/java/Added.java: a new class needs @NullMarked");
        }
    }

    @Test
    void failsWithTheRemedyWithoutPython() throws IOException {
        write("bin/python3", "#!/bin/sh\nexit 127\n");
        assertThat(checkout.resolve("bin/python3").toFile().setExecutable(true)).isTrue();
        Map<String, String> environment = Map.of(
                "PATH", checkout + "/bin:" + System.getenv("PATH"),
                "XDG_CACHE_HOME", checkout + "/cache");

        try (Running lint = lint(environment, "python")) {
            assertThat(lint.exitCode()).isEqualTo(5);
            assertThat(lint.errors()).singleElement().asString().contains("python3-venv");
        }
    }

    private Running lint(Map<String, String> environment, String language) {
        return Launcher.shell(environment, "exec sh \"$1/.ci/lint\" \"$2\"", checkout.toString(), language);
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
