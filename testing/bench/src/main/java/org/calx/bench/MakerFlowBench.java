package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.calx.bench.maker.FlowInference;
import org.calx.lab.demo.FlowTrial;
import org.calx.maker.DecisionLog;
import org.calx.maker.FlowExamples;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Recording;
import org.calx.maker.flow.FlowModel;
import org.calx.maker.flow.FlowTraining;
import org.calx.maker.flow.PolicySearch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench maker-flow}. Training, reinforcement and scoring use different seeds. */
@Command(
        name = "maker-flow",
        mixinStandardHelpOptions = true,
        description =
                "Train order-flow models on the demo market with informed traders, and compare their P&L on unseen seeds.")
final class MakerFlowBench implements Callable<Integer> {
    private static final int TRAINING_SEED = 1_000;
    private static final int FIRST_EPISODE_SEED = 2_000;
    private static final int EPISODE_DAYS = 2;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Keeps the recording and the models; those that exist are reused.")
    private Path out;

    @Option(names = "--training-days", description = "Business dates to record (default: ${DEFAULT-VALUE}).")
    private int trainingDays = 60;

    @Option(names = "--steps", description = "Steps of reinforcement learning (default: ${DEFAULT-VALUE}).")
    private int steps = 8;

    @Option(names = "--seeds", description = "Markets to score (default: ${DEFAULT-VALUE}).")
    private int seeds = 10;

    @Option(names = "--days", description = "Business dates of each, at least 2 (default: ${DEFAULT-VALUE}).")
    private int days = 3;

    @Option(names = "--spoofed", description = "Markets with a spoofer (default: ${DEFAULT-VALUE}).")
    private int spoofed = 10;

    @Option(names = "--inference", description = "Only measure the cost of an order, with the trees of an earlier run.")
    private boolean isInference;

    @Override
    public Integer call() throws IOException {
        MakerSettings usual = FlowTrial.plain();
        if (isInference) {
            FlowModel model = FlowModel.ofJson(Files.readString(out.resolve("trees.json")));
            System.out.println(FlowInference.measure(out.resolve("recording.txt"), armed(model)));
            return 0;
        }
        FlowTraining training = train(usual);
        Map<String, MakerSettings> makers = new LinkedHashMap<>();
        makers.put("plain", usual);
        makers.put("adverse", Parameters.change(usual, Map.of("adverse.weight", "1")));
        makers.put("equal", armed(training.equal()));
        makers.put("trees", armed(training.trees()));
        if (steps > 0) {
            makers.put("reinforced", armed(reinforced(training.trees())));
        }
        List<FlowTrial> plain = trials(usual, seeds, false);
        makers.forEach(
                (name, settings) -> print(name, settings == usual ? plain : trials(settings, seeds, false), plain));
        for (String name : List.of("plain", steps > 0 ? "reinforced" : "trees")) {
            List<FlowTrial> trials = trials(makers.get(name), spoofed, true);
            System.out.println(new JsonLine()
                    .put("maker", name)
                    .put(
                            "spooferProfits",
                            trials.stream()
                                    .mapToDouble(each -> Math.rint(each.spooferProfit()))
                                    .toArray())
                    .put(
                            "spooferLots",
                            trials.stream().mapToLong(FlowTrial::spooferLots).sum()));
        }
        return 0;
    }

    private FlowTraining train(MakerSettings usual) throws IOException {
        Path file = out.resolve("recording.txt");
        if (!Files.exists(file)) {
            MakerSettings shadow = Parameters.change(usual, Map.of("flow.mode", "shadow"));
            try (Recording recording = Recording.create(file, shadow)) {
                FlowTrial.run(TRAINING_SEED, trainingDays, shadow, recording, false);
            }
        }
        FlowTraining training = FlowTraining.of(FlowExamples.read(file, FlowTrial.DAY_NS), FlowTrial.DAY_NS);
        Files.writeString(out.resolve("trees.json"), training.trees().json());
        System.out.println(training.report());
        return training;
    }

    private FlowModel reinforced(FlowModel start) throws IOException {
        Path file = out.resolve("reinforced.json");
        if (!Files.exists(file)) {
            PolicySearch.Market market = (model, episode) -> FlowTrial.run(
                            FIRST_EPISODE_SEED + episode, EPISODE_DAYS, armed(model), DecisionLog.NONE, false)
                    .mean();
            Files.writeString(
                    file,
                    PolicySearch.improve(start.withValidated(true), market, steps, 1)
                            .json());
        }
        return FlowModel.ofJson(Files.readString(file));
    }

    /** Every candidate is armed here, since this is its validation. */
    private static MakerSettings armed(FlowModel model) {
        return FlowTrial.armed(FlowTrial.plain(), model.withValidated(true));
    }

    private List<FlowTrial> trials(MakerSettings settings, int count, boolean hasSpoofer) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(seed -> FlowTrial.run(seed, days, settings, DecisionLog.NONE, hasSpoofer))
                .toList();
    }

    private static void print(String name, List<FlowTrial> trials, List<FlowTrial> plain) {
        FlowTrial pooled = new FlowTrial(
                trials.stream().flatMap(each -> each.dailyProfits().stream()).toList(), 0, 0);
        FlowTrial gains = new FlowTrial(
                IntStream.range(0, trials.size())
                        .mapToObj(at -> trials.get(at).mean() - plain.get(at).mean())
                        .toList(),
                0,
                0);
        System.out.println(new JsonLine()
                .put("maker", name)
                .put("profitOfDay", Math.rint(pooled.mean()))
                .put("perRisk", trials.isEmpty() ? 0 : pooled.perRisk())
                .put(
                        "seedsBetter",
                        gains.dailyProfits().stream().filter(gain -> gain > 0).count())
                .put("t", gains.mean() == 0 ? 0 : gains.perRisk() * Math.sqrt(trials.size()))
                .put(
                        "bySeed",
                        trials.stream()
                                .mapToDouble(each -> Math.rint(each.mean()))
                                .toArray()));
    }
}
