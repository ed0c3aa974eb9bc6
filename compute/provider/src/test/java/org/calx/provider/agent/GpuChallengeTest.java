package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.TrialImage;
import org.calx.provider.internal.challenge.Prover;
import org.calx.provider.internal.gpu.GpuControl;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Challenges of two scripted H100s, in real containers. Only the grade's image has a Python, which is a stand-in. */
@Tag("system")
class GpuChallengeTest {
    private static final MatrixProduct SMALL = new MatrixProduct(1, 2, 32, 256, 8);
    private static final Site SITE = Site.local(0);

    /**
     * It rejects the shapes that torch._int_mm rejects. It knows the answer for a width of 8, never ends for the seed 2, and otherwise
     * writes zeros. In the seconds that it states, 32,768 rows of an H100's 786,432 columns take 2 TOPS.
     */
    private static final String PYTHON = """
        #!/bin/sh
        program=$(cat)
        case $program in
          *all-reduce*) echo 'all-reduce 400.0'; exit ;;
          *SHAPES*) for gpu in /dev/nvidia?; do echo '1.0 2900.0'; done; exit ;;
          *_int_mm*) set -- $CHALLENGE ;;
          *) exit ;;
        esac
        last=$((($3 - 1) % 4096 + 1))
        [ $last -gt 16 ] && [ $(($4 % 8 + $5 % 8)) = 0 ] || { echo 'RuntimeError: a size is not supported'; exit 1; }
        [ "$1" != 2 ] || exec sleep 600
        part=0
        for gpu in /dev/nvidia?; do
          if [ "$5" = 8 ]; then cp /rows-$part .; else truncate -s $(($3 * 1024)) rows-$part; fi
          part=$((part + 1))
        done
        echo 'seconds 1688.85'
        """;

    @TempDir
    Path root;

    private Path folder;
    private Tools tools = Tools.system();

    @BeforeEach
    void makeTheAgentsFolder() {
        folder = Disk.folder(root.resolve("agent"), "rwx------");
    }

    @AfterEach
    void removeTheRuntimesFiles() {
        String run = "/run/calx-" + Integer.toHexString(folder.resolve("images").hashCode());
        tools.run("rm", "-rf", "--one-file-system", run);
    }

    @Test
    void theAgentAnswersInTheGradesImageAndStopsAtOnce() throws IOException {
        LocalEngine engine = install();
        LocalProver prover = new LocalProver(tools, folder, SITE, engine);

        assertThat(answer(prover, SMALL, 600).root()).isPresent();
        byte[] row =
                Base64.getDecoder().decode(prover.open(List.of(63L)).getFirst().data());
        assertThat(RowTree.verify(SMALL, answer(prover, SMALL, 600).root().orElseThrow(), 63, 255, row))
                .isTrue();

        assertThat(answer(prover, new MatrixProduct(2, 2, 32, 256, 8), 0))
                .as("too slow")
                .isEqualTo(new Prover.Outcome(Optional.empty(), true));
        assertThat(folder.resolve("challenges")).isEmptyDirectory();

        // On a B300, torch._int_mm is several times slower than the grade's product.
        Disk.save(Grader.topsFile(folder), 150);
        assertThat(answer(prover, MatrixProduct.forGpus(3, 2, 1_700, 81_559), 600))
                .isEqualTo(Prover.Outcome.DROPPED);
    }

    @Test
    void theSelfTestTriesEachStepAndLeavesARunningAgentsGpusAlone() throws IOException {
        GpuControl gpus = install().gpus().orElseThrow();
        GpuSelfTest selfTest = new GpuSelfTest(tools, folder, SITE, gpus);

        assertThat(selfTest.run())
                .map(check -> check.toText().lines().findFirst().orElseThrow().replaceAll(" in \\d+ s$", ""))
                .containsExactly(
                        "pass  CUDA: it starts on every GPU",
                        "pass  grade: 1 TFLOPS, memory 2900 GB/s, all-reduce 400 GB/s",
                        "warn  challenge: 2 TOPS, answered wrongly",
                        "pass  reset: 2 of 2 GPUs were reset");
        try (FileChannel _ = RunningAgent.lock(folder)) {
            assertThat(selfTest.run()).map(Check::found).last().asString().startsWith("not tried: an agent");
        }
    }

    @Test
    @Tag("long")
    void realPyTorchOnTheCpuComputesWhatTheVenueChecks() throws IOException {
        assumeTrue(
                tools.attempt(List.of("python3", "-c", "import torch, numpy"), "")
                                .status()
                        == 0,
                "needs a python3 with PyTorch and NumPy");
        MatrixProduct product = new MatrixProduct(4_503_599_627_370_495L, 2, 4_128, 64, 8);
        String program = GpuSolver.PROGRAM.replaceFirst("f\"cuda:.*", "'cpu'");
        String output = tools.with("CHALLENGE", product.seed() + " 2 4128 64 8")
                .run(List.of("sh", "-c", "cd \"$0\" && python3 -", folder.toString()), program);

        assertThat(output).startsWith("seconds ");
        RowTree rows = new RowTree(
                product,
                List.of(
                        ByteBuffer.wrap(Files.readAllBytes(folder.resolve("rows-0"))),
                        ByteBuffer.wrap(Files.readAllBytes(folder.resolve("rows-1")))));
        assertThat(LongStream.of(0, 4_095, 4_096, 4_128, 8_255))
                .allMatch(row -> RowTree.verify(
                        product,
                        rows.root(),
                        row,
                        (int) (row % 256),
                        Base64.getDecoder().decode(rows.open(row).data())));
    }

    private Prover.Outcome answer(LocalProver prover, MatrixProduct product, long maxWorkS) {
        Challenging.OpenChallenge challenge = new Challenging.OpenChallenge(Optional.of(product), 0, List.of());
        Map<String, String> gpus = Map.of(ScriptedDriver.address(0), "GPU-0", ScriptedDriver.address(1), "GPU-1");
        AtomicReference<Prover.Outcome> outcome = new AtomicReference<>();
        Poll.slowlyUntil("the work has ended", () -> {
            prover.advance(challenge, gpus, maxWorkS).ifPresent(outcome::set);
            return outcome.get() != null;
        });
        return outcome.get();
    }

    /** Installs the driver, and makes the trial's image that of the grade, since it needs no registry. */
    private LocalEngine install() throws IOException {
        assumeTrue(
                Machine.isRoot()
                        && tools.find("cc").isPresent()
                        && tools.find("podman").isPresent(),
                "needs root, a C compiler and Podman");
        new ScriptedDriver(Disk.folder(root, "rwxr-xr-x").resolve("driver"), 2)
                .environment()
                .forEach((name, value) -> tools = tools.with(name, value));
        Path image = TrialImage.build(tools, folder.resolve("trial-image"));
        Files.writeString(image.resolve("bin/python3"), PYTHON);
        tools.run("cp", "-L", tools.find("truncate").orElseThrow().toString(), image + "/bin");
        for (int part = 0; part < SMALL.devices(); part++) {
            Files.write(
                    image.resolve("rows-" + part),
                    SMALL.solve(part, () -> false).orElseThrow().array());
        }
        tools.run("chmod", "-R", "a+rx", image.toString());
        Engine trials = SITE.trialEngine(tools, folder);
        new SelfTest(trials, trials.nodes().getFirst(), TrialImage.NAME).briefOutput("");
        Files.copy(folder.resolve("images-own/trial"), folder.resolve("images-own/grade"));
        new Provider(tools, folder).setGradeImage(TrialImage.NAME);
        return (LocalEngine) SITE.engine(tools, folder);
    }
}
