package org.calx.pricing.vanilla;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * What {@link KernelTest} promises of the vector kernel, in vectors of 256 bits: the compiler has other instructions for them, and
 * makes objects of the vectors where it has none. A processor with wider vectors would never show it.
 */
class NarrowVectorsTest {
    private static final String NARROW = "S_256_BIT";

    @Test
    void sameBitsAndNoAllocationIn256Bits() throws IOException, InterruptedException {
        assumeThat(System.getProperty("os.arch")).as("an x86-64 processor").isIn("amd64", "x86_64");
        assumeThat(Kernels.fastest().name()).as("a processor with AVX2").isIn(NARROW, "S_512_BIT");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:UseAVX=2",
                        "-Xmx512m",
                        "--add-modules",
                        "jdk.incubator.vector",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Checks.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** The program of the other JVM: fails with the first check that does. */
    static final class Checks {
        private Checks() {}

        public static void main(String[] arguments) {
            assertThat(Kernels.fastest().name()).isEqualTo(NARROW);
            KernelTest checks = new KernelTest();
            for (VanillaModel model : VanillaModel.values()) {
                checks.vectorAndScalarGiveTheSameBits(model);
                checks.oneOddInputAmongOrdinaryOnesGivesTheSameBits(model);
                checks.allocatesNothing(model);
            }
            checks.farAndNoMoneynessGiveTheSameBits();
        }
    }
}
