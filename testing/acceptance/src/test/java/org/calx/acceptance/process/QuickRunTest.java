package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code calx test} chooses classes by the table of their costs. */
class QuickRunTest {
    private static final String LOAD = """
            root=$1 state=$1/.build
            all_modules=$(sed -n 's:^ *<module>\\(.*\\)</module>$:\\1:p' "$root/pom.xml")
            for part in common select costs test; do . "$root/packaging/launcher/$part.sh"; done
            names() { sed 's:[^ ]*/src/test/java/::; s:[.]java$::' | tr / .; }
            """;

    @TempDir
    Path checkout;

    @BeforeEach
    void writeCheckout() throws IOException {
        Files.createSymbolicLink(checkout.resolve("packaging"), Launcher.root().resolve("packaging"));
        write("pom.xml", "<module>app</module>\n<module>core</module>\n");
        for (String name : List.of("Cheap", "Costly", "Golden", "New")) {
            write("core/src/test/java/" + name + "Test.java", "");
        }
        for (String name : List.of("Slow", "Slower", "Story")) {
            write("app/src/test/java/" + name + "Test.java", "");
        }
        write("testing/essential-tests.txt", "GoldenTest\n");
        write("testing/test-costs.tsv", "0.2\tCheapTest\n9\tCostlyTest\n20\tGoldenTest\n5\tSlowTest\n30\tSlowerTest\n");
    }

    @Test
    void cheapAndEssentialClassesRunAndNoModuleIsLeftOut() throws IOException {
        write("core/src/test/java/SystemTest.java", "@Tag(\"system\")\n");
        write("core/src/test/java/SandboxTest.java", "class SandboxTest extends Base {\n");
        write("core/src/test/java/Base.java", "new ProcessBuilder()\n");

        assertThat(run(checkout, "select_tests; echo \"$verdicts\" | names"))
                .containsExactlyInAnyOrder(
                        "run CheapTest",
                        "run GoldenTest",
                        "run NewTest",
                        "run SlowTest",
                        "costly CostlyTest",
                        "costly SlowerTest",
                        "unmeasured StoryTest",
                        "programs SandboxTest",
                        "tagged SystemTest");
    }

    @Test
    void aRunsReportRefreshesTheCostsOfTheClassesThatRan() throws IOException {
        Files.delete(checkout.resolve("app/src/test/java/SlowerTest.java"));
        write(".build/reports/cpu.tsv", """
                1.5\t2\t9\tCheapTest\t
                0.1\t0\t1\tCostlyTest\tneeds root
                0.3\t0\t1\tNewTest\t
                0\t80\t50\tbuild\t
                """);

        assertThat(run(checkout, "run_tests --save-costs && sed 1d \"$test_costs\""))
                .containsExactly(
                        "3.5\tCheapTest", "9.0\tCostlyTest", "20.0\tGoldenTest", "0.3\tNewTest", "5.0\tSlowTest");
    }

    @Test
    void eachClassIsInOneShardAndSoAreTheChecks() {
        String script = "select_tests --all --shard %s; echo \"$chosen\" | names; ! has_checks || echo checks";
        List<String> both = new ArrayList<>(run(checkout, script.formatted("1/2")));
        both.addAll(run(checkout, script.formatted("2/2")));

        assertThat(both).hasSize(8).doesNotHaveDuplicates().contains("checks");
    }

    @Test
    void theProjectsEssentialClassesExistAndRun() throws IOException {
        List<String> chosen = run(Launcher.root(), "select_tests; echo \"$chosen\" | names");

        assertThat(Files.readAllLines(Launcher.root().resolve("testing/essential-tests.txt")))
                .filteredOn(line -> !line.startsWith("#") && !chosen.contains(line))
                .as("essential classes that are missing or tagged")
                .isEmpty();
    }

    private static List<String> run(Path root, String script) {
        try (Running shell = Launcher.shell(Map.of(), LOAD + script, root.toString())) {
            assertThat(shell.exitCode()).as("%s", shell.errors()).isZero();
            return shell.output();
        }
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(checkout.resolve(name).getParent());
        Files.writeString(checkout.resolve(name), text);
    }
}
