package org.calx.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.calx.testkit.process.ForeignProgram;
import org.junit.jupiter.api.Test;

class HungTestsTest {
    @Test
    void aWaitThatIgnoresInterruptsEndsTheJvmWithItsStack() throws IOException, InterruptedException {
        ForeignProgram.Run run = ForeignProgram.run(
                Path.of(""),
                Map.of("CLASSPATH", System.getProperty("java.class.path")),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dcalx.hang.seconds=2",
                Hanging.class.getName());

        assertThat(run.status()).as(run.output()).isEqualTo(HungTests.EXIT_CODE);
        assertThat(run.output()).contains("in the second step", "Hanging.main").doesNotContain("the first step");
    }

    /** Waits for a connection that never comes. */
    static final class Hanging {
        private Hanging() {}

        static void main() throws IOException {
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                HungTests.watch("the first step");
                HungTests.watch("the second step");
                server.accept().close();
            }
        }
    }
}
