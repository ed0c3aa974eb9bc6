package org.calx.contracts.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.calx.contracts.Modules;
import org.calx.contracts.RandomModules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine against wasmtime. A line has a module, two fixings and wasmtime's result. */
class WasmtimeTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Path RECORDED = RESOURCES.resolve("wasmtime-results.txt");

    @Test
    void resultsEqualThoseThatWasmtimeGave() throws IOException {
        assertThat(Files.readAllLines(RECORDED)).hasSizeGreaterThan(100).allSatisfy(WasmtimeTest::assertSame);
    }

    /** Installs wasmtime with pip. With -Dgolden.regenerate=true it also records a sample for the test above. */
    @Test
    @Tag("long")
    void randomAndDamagedModulesGiveWasmtimesResults(@TempDir Path folder) throws Exception {
        RandomModules modules = new RandomModules(Modules.random());
        List<String> cases = new ArrayList<>();
        while (cases.size() < 3_000) {
            byte[] code = modules.next(3);
            if (cases.size() >= 1_500) {
                code = damageBodies(modules, code);
            }
            long[] fixings = {modules.number(), modules.number()};
            Trap.Kind trap = new WasmEngine().admits(code) ? run(code, fixings).trap() : Trap.Kind.OUT_OF_FUEL;
            if (trap != Trap.Kind.OUT_OF_FUEL && trap != Trap.Kind.CALL_DEPTH) {
                cases.add(HexFormat.of().formatHex(code) + " " + fixings[0] + " " + fixings[1]);
            }
        }
        ProcessBuilder install = new ProcessBuilder(
                "python3", "-m", "pip", "install", "-q", "--target", folder.toString(), "wasmtime==51.0.0");
        assertThat(install.inheritIO().start().waitFor()).isZero();
        ProcessBuilder judge = new ProcessBuilder(
                        "python3", RESOURCES.resolve("wasmtime_results.py").toString())
                .redirectInput(Files.write(folder.resolve("cases"), cases).toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        judge.environment().put("PYTHONPATH", folder.toString());
        List<String> judged = judge.start().inputReader().lines().toList();

        assertThat(judged).hasSameSizeAs(cases).allSatisfy(WasmtimeTest::assertSame);
        assertThat(judged).filteredOn(line -> line.endsWith("trap")).hasSizeBetween(50, 1_500);
        if (Boolean.getBoolean("golden.regenerate")) {
            Files.write(RECORDED, judged.subList(0, 200));
        }
    }

    /** The judge needs the exports and the memory as they are. */
    private static byte[] damageBodies(RandomModules modules, byte[] code) {
        int kept = (HexFormat.of().formatHex(code).indexOf("036d656d0200") + 12) / 2;
        byte[] damaged = modules.damage(code);
        System.arraycopy(code, 0, damaged, 0, Math.min(kept, damaged.length));
        return damaged;
    }

    private static void assertSame(String line) {
        String[] words = line.split(" ");
        Execution ours = run(Modules.bytes(words[0]), new long[] {Long.parseLong(words[1]), Long.parseLong(words[2])});
        assertThat(ours.trap() == null ? Long.toString(ours.resultMicros()) : "trap")
                .as(line)
                .isEqualTo(words[3]);
    }

    private static Execution run(byte[] code, long[] fixings) {
        return PayoffModule.admit(code).run(Modules.terms(code), fixings, new long[0]);
    }
}
