package org.calx.acceptance.simulator.venue.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulator's checks are trusted as far as they catch these faults. The product's own classes never contain them. */
class PlantedFaultsTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path classes;

    @Test
    void everyFaultStillFitsTheSource() throws IOException {
        assertThat(PlantedFault.all())
                .extracting(PlantedFault::name)
                .doesNotHaveDuplicates()
                .hasSizeGreaterThanOrEqualTo(20)
                .filteredOn(name -> name.startsWith("loss-"))
                .hasSizeGreaterThanOrEqualTo(5);
        assertThat(plantAll().values()).allMatch(source -> source.contains(FaultSwitch.class.getName()));
    }

    /** The properties {@code planted.faults} and {@code planted.stories} take a pattern of names, and a file of other stories. */
    @Test
    @Tag("long")
    void everyFaultIsCaughtInEveryStoryThatItChanges() throws IOException, InterruptedException {
        compile(plantAll());
        List<String> command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", classes + File.pathSeparator + CLASS_PATH, PlantedRun.class.getName()));
        command.add(System.getProperty("planted.faults", ".*"));
        String file = System.getProperty("planted.stories");
        command.addAll(file == null ? FixedStories.all() : FixedStories.read(Path.of(file)));
        Path report = Path.of("target/planted-faults.txt");
        Process run = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(report.toFile())
                .start();
        try {
            assertThat(run.waitFor()).as(Files.readString(report)).isZero();
        } finally {
            run.destroyForcibly();
        }
    }

    private static Map<Path, String> plantAll() throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        for (PlantedFault fault : PlantedFault.all()) {
            Path file = fault.file();
            sources.put(file, fault.plantIn(sources.getOrDefault(file, Files.readString(file))));
        }
        return sources;
    }

    private void compile(Map<Path, String> sources) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", CLASS_PATH, "-d", classes.toString()));
        for (Map.Entry<Path, String> source : sources.entrySet()) {
            Path copy = Files.createTempDirectory(classes, "source")
                    .resolve(source.getKey().getFileName());
            arguments.add(Files.writeString(copy, source.getValue()).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }
}
