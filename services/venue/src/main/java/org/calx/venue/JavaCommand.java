package org.calx.venue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.service.supervisor.ProcessSpec;

/** Starts a venue's processes with the Java runtime and the class path of this one. */
public record JavaCommand(String mainClass, long heapBytes) {
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError",
            "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Djava.net.preferIPv4Stack=true");

    /** The command line of a process. */
    public ProcessSpec of(VenueProcess process) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx" + heapBytes);
        command.addAll(OPTIONS);
        // Off the order path, the optimising compiler costs more at start than it ever saves.
        if (process.kind() == Deployment.Admin.DAYS || process.kind() == Deployment.Admin.INDEX) {
            command.add("-XX:TieredStopAtLevel=1");
        }
        command.add("-Dcalx.ui=" + System.getProperty("calx.ui", ""));
        String extra = System.getenv().getOrDefault("CALX_JAVA_OPTS", "").strip();
        if (!extra.isEmpty()) {
            command.addAll(List.of(extra.split("\\s+")));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        command.addAll(process.arguments());
        return new ProcessSpec(process.name(), command, process.revision());
    }
}
