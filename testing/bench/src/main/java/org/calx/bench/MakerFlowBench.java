package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.calx.bench.maker.FlowInference;
import org.calx.lab.demo.FlowReinforcement;
import org.calx.lab.demo.FlowTrial;
import org.calx.lab.demo.Spoofing;
import org.calx.maker.DecisionLog;
import org.calx.maker.FlowExamples;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import org.calx.maker.Recording;
import org.calx.maker.flow.Factor;
import org.calx.maker.flow.FlowModel;
import org.calx.maker.flow.FlowTraining;
import org.calx.maker.flow.Sample;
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
    private int spoofed = 20;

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
        if (steps > 0 && !Files.exists(out.resolve("reinforced.json"))) {
            FlowReinforcement result = FlowReinforcement.of(training, steps, _ -> {});
            Files.writeString(out.resolve("model.json"), result.model().json());
            Files.writeString(
                    out.resolve("reinforced.json"), result.reinforced().json());
            System.out.println(result.report());
        }
        if (seeds > 0) {
            List<FlowTrial> plain = trials(usual, seeds, Spoofing.ABSENT);
            print("plain", plain, plain);
            Map<String, MakerSettings> makers = new LinkedHashMap<>();
            makers.put("adverse", Parameters.change(usual, Map.of("adverse.weight", "1")));
            makers.put("equal", armed(training.equal()));
            makers.put("trees", armed(training.trees()));
            if (steps > 0) {
                makers.put("reinforced", armed(FlowModel.ofJson(Files.readString(out.resolve("reinforced.json")))));
            }
            makers.forEach((name, settings) -> print(name, trials(settings, seeds, Spoofing.ABSENT), plain));
        }
        if (spoofed > 0) {
            spoof(armed(steps > 0 ? FlowModel.ofJson(Files.readString(out.resolve("model.json"))) : training.model()));
        }
        return 0;
    }

    private FlowTraining train(MakerSettings usual) throws IOException {
        Path file = out.resolve("recording.txt");
        if (!Files.exists(file)) {
            MakerSettings shadow = Parameters.change(usual, Map.of("flow.mode", "shadow"));
            try (Recording recording = Recording.create(file, shadow)) {
                FlowTrial.run(TRAINING_SEED, trainingDays, shadow, recording, Spoofing.ABSENT);
            }
        }
        FlowTraining training =
                FlowTraining.of(FlowExamples.read(file, FlowTrial.DAY_NS), FlowTrial.DAY_NS, Factor.executed());
        Files.writeString(out.resolve("trees.json"), training.trees().json());
        System.out.println(training.report());
        return training;
    }

    /**
     * All on the same seeds. What the orders earn is the program's P&L less that of the same trades without them, and what they earn
     * from the model is that against the armed maker less that against the plain one.
     */
    private void spoof(MakerSettings armed) {
        Map<Spoofing, double[]> plain = spooferProfits("plain", FlowTrial.plain());
        Map<Spoofing, double[]> model = spooferProfits("armed", armed);
        for (Spoofing spoofing : List.of(Spoofing.BEHIND_BEST, Spoofing.AT_BEST)) {
            double[] fromPlain = less(plain.get(spoofing), plain.get(Spoofing.NOWHERE));
            double[] fromArmed = less(model.get(spoofing), model.get(Spoofing.NOWHERE));
            System.out.println(new JsonLine()
                    .put("orders", spoofing.name())
                    .put("earnFromPlain", json(fromPlain))
                    .put("earnFromArmed", json(fromArmed))
                    .put("earnFromModel", json(less(fromArmed, fromPlain))));
        }
    }

    private Map<Spoofing, double[]> spooferProfits(String name, MakerSettings settings) {
        Map<Spoofing, double[]> profits = new EnumMap<>(Spoofing.class);
        for (Spoofing spoofing : List.of(Spoofing.NOWHERE, Spoofing.BEHIND_BEST, Spoofing.AT_BEST)) {
            List<FlowTrial.Spoofed> results = trials(settings, spoofed, spoofing).stream()
                    .map(FlowTrial::spoofer)
                    .toList();
            profits.put(
                    spoofing,
                    results.stream().mapToDouble(FlowTrial.Spoofed::profit).toArray());
            System.out.println(new JsonLine()
                    .put("maker", name)
                    .put("orders", spoofing.name())
                    .put("spooferProfit", json(profits.get(spoofing)))
                    .put(
                            "tradedLots",
                            results.stream()
                                    .mapToLong(FlowTrial.Spoofed::tradedLots)
                                    .sum())
                    .put(
                            "filledLots",
                            results.stream()
                                    .mapToLong(FlowTrial.Spoofed::filledLots)
                                    .sum()));
        }
        return profits;
    }

    private static MakerSettings armed(FlowModel model) {
        return FlowTrial.armed(FlowTrial.plain(), model);
    }

    private List<FlowTrial> trials(MakerSettings settings, int count, Spoofing spoofing) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(seed -> FlowTrial.run(seed, days, settings, DecisionLog.NONE, spoofing))
                .toList();
    }

    private static void print(String name, List<FlowTrial> trials, List<FlowTrial> plain) {
        Sample daily = Sample.of(trials.stream()
                .flatMap(each -> each.dailyProfits().stream())
                .mapToDouble(Double::doubleValue)
                .toArray());
        System.out.println(new JsonLine()
                .put("maker", name)
                .put("profitOfDay", Math.rint(daily.mean()))
                .put("perRisk", daily.mean() / daily.deviation())
                .put("overPlain", json(less(means(trials), means(plain)))));
    }

    private static double[] means(List<FlowTrial> trials) {
        return trials.stream().mapToDouble(FlowTrial::mean).toArray();
    }

    private static double[] less(double[] values, double[] others) {
        return IntStream.range(0, values.length)
                .mapToDouble(at -> values[at] - others[at])
                .toArray();
    }

    private static JsonLine json(double[] bySeed) {
        Sample sample = Sample.of(bySeed);
        return new JsonLine()
                .put("mean", Math.rint(sample.mean()))
                .put("standardError", Math.rint(sample.deviation() / Math.sqrt(sample.size())))
                .put("t", sample.t())
                .put(
                        "seedsAboveZero",
                        Arrays.stream(bySeed).filter(each -> each > 0).count());
    }
}
