package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.GpuHealth.GpuProblem;
import org.calx.provider.Check;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.internal.CudaProbe;
import org.calx.provider.internal.TrialImage;
import org.calx.provider.internal.gpu.GpuControl;

/** One run of the {@link CudaProbe}: in a container as a buyer's job would be, or in the sandbox on a machine that runs no images. */
final class CudaTrial {
    private static final System.Logger LOG = System.getLogger(CudaTrial.class.getName());

    /** The status of a GPU on which the driver has hung or crashed. */
    private static final int NO_ANSWER = -1;

    private static final int SYSTEM_NOT_READY = 802;

    private static final String COMMAND = CudaProbe.JAVA_HOME
            + "/bin/java --enable-native-access=ALL-UNNAMED -Xmx32m -Xint -XX:+UseSerialGC -cp /.calx "
            + CudaProbe.class.getName();

    private final List<String> gpus;
    private final Supplier<Engine> engines;
    private final String script;
    private String output = "";

    /** Prepares it on the thread of the machine's engine. */
    CudaTrial(GpuControl control, Collection<String> gpus) {
        this.gpus = List.copyOf(gpus);
        engines = control.probeEngine(gpus);
        script = gpus.stream()
                .map(gpu -> control.isInUse(gpu) ? gpu + CudaProbe.IN_USE : gpu)
                .collect(Collectors.joining(" ", COMMAND + " ", "\n"));
    }

    /** Returns CUDA's status on each GPU, which is 0 if it has started. It is empty if the probe cannot run here. */
    Map<String, Integer> run() {
        try {
            Engine engine = engines.get();
            String image = engine.features().contains(Syncing.IMAGE) ? TrialImage.NAME : null;
            new SelfTest(engine, engine.nodes().getFirst(), image, CudaProbe.LEASE_ID)
                    .observe(script, printed -> output = printed);
        } catch (ToolException | InvalidJobException e) {
            output += "\n" + e.getMessage();
        }
        return parse(gpus, output);
    }

    /** Reads the probe's output. The GPUs after one that has hung were not tried, and get no status. */
    static Map<String, Integer> parse(List<String> gpus, String output) {
        Map<String, Integer> statuses = new TreeMap<>();
        for (String gpu : gpus) {
            Matcher line = Pattern.compile("(?m)^" + gpu + " (\\d{1,9})$").matcher(output);
            if (line.find()) {
                statuses.put(gpu, Integer.valueOf(line.group(1)));
            } else if (output.contains(CudaProbe.CALLING)) {
                statuses.put(gpu, NO_ANSWER);
                if (output.contains(CudaProbe.INITIALISED)) {
                    break;
                }
            }
        }
        if (statuses.isEmpty()) {
            LOG.log(Level.WARNING, "it is unknown whether CUDA starts: " + Jobs.brief(output));
        }
        return statuses;
    }

    /** Runs it for {@code calx provider selftest}. */
    Check check() {
        Map<String, Integer> statuses = run();
        String required = "CUDA starts in a container";
        return statuses.values().stream()
                .filter(status -> status != 0)
                .findFirst()
                .map(CudaTrial::problem)
                .map(problem -> Check.require("CUDA", false, problem.cause(), required, problem.remedy()))
                .orElseGet(() -> Check.advise(
                        "CUDA",
                        !statuses.isEmpty(),
                        statuses.isEmpty() ? Jobs.brief("unknown " + output) : "it starts on every GPU",
                        required,
                        "install the driver's libcuda.so.1; until then, offers say that CUDA is untested"));
    }

    /** Explains a status other than 0. */
    static GpuProblem problem(int status) {
        return GpuFault.problem(
                GpuFault.CUDA,
                status == NO_ANSWER ? "CUDA hangs or crashes" : "CUDA fails with error " + status,
                status == SYSTEM_NOT_READY
                        ? "start nvidia-fabricmanager, whose version must be the driver's"
                        : "stop other programs on the GPU, or restart the machine");
    }
}
