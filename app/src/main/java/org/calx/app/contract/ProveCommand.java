package org.calx.app.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.contracts.proof.Prover;
import org.calx.contracts.proof.Solver;
import org.calx.contracts.proof.Verdict;
import org.calx.contracts.proof.Verdict.Property;
import org.calx.contracts.terms.Contract;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code calx contract prove}. */
@Command(
        name = "prove",
        description =
                "Prove that a payoff stays within its cap, never traps and is monotone, or find a counterexample.")
final class ProveCommand implements Callable<Integer> {
    @Parameters(paramLabel = "CONTRACT", description = ContractOptions.CONTRACT)
    private Path path;

    @Mixin
    private ContractOptions options;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--min-price", paramLabel = "PRICE", description = "Lowest fixing that the proof covers.")
    private String minPrice;

    @Option(names = "--max-price", paramLabel = "PRICE", description = "Highest fixing that the proof covers.")
    private String maxPrice;

    @Option(
            names = "--property",
            split = ",",
            paramLabel = "NAME",
            description = "within-cap, never-traps or monotone (default: all).")
    private List<String> names;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Time for each property (default: 60).")
    private int timeoutSeconds;

    @Option(
            names = "--solver",
            paramLabel = "PROGRAM",
            defaultValue = "z3",
            description = "The Z3 executable (default: z3).")
    private String program;

    @Option(names = "--smt", paramLabel = "FILE", description = "Write the SMT-LIB problems to this file.")
    private Path smtFile;

    @Override
    public Integer call() throws IOException {
        if (timeoutSeconds < 1) {
            throw new UserError(ExitCode.USAGE, "--timeout must be at least 1 second");
        }
        List<Property> properties = names == null
                ? List.of(Property.values())
                : names.stream().map(ProveCommand::property).toList();
        options.set("min-price", minPrice);
        options.set("max-price", maxPrice);
        Contract contract = options.read(path);
        List<String> scripts = new ArrayList<>();
        Prover prover = new Prover(
                contract.module(),
                contract.terms(),
                new Prover.Domain(contract.days(), contract.minPriceMicros(), contract.maxPriceMicros()),
                new Solver(program, scripts::add));
        List<Verdict> verdicts = properties.stream()
                .map(each -> prover.prove(each, Duration.ofSeconds(timeoutSeconds)))
                .toList();
        if (json) {
            System.out.println(toJson(contract, verdicts));
        } else {
            print(contract, verdicts);
        }
        if (smtFile != null) {
            Files.writeString(smtFile, String.join("(reset)\n", scripts));
        }
        return verdicts.stream().allMatch(each -> each.status() == Verdict.Status.PROVED)
                ? ExitCode.OK
                : ExitCode.FAILED;
    }

    private static Property property(String name) {
        return Arrays.stream(Property.values())
                .filter(each -> word(each).equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        ExitCode.USAGE, "--property must be within-cap, never-traps or monotone, not " + name));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void print(Contract contract, List<Verdict> verdicts) {
        System.out.println("for up to " + contract.days() + " fixings from " + Amounts.text(contract.minPriceMicros())
                + " to " + Amounts.text(contract.maxPriceMicros())
                + (contract.hasSecondIndex() ? ", in two series of equal length" : ""));
        for (Verdict verdict : verdicts) {
            boolean coversOneLength =
                    verdict.property() == Property.MONOTONE && verdict.status() == Verdict.Status.PROVED;
            System.out.printf(
                    "%-12s %s%s%s%n",
                    word(verdict.property()),
                    word(verdict.status()),
                    verdict.note().isEmpty() ? "" : ": " + verdict.note(),
                    coversOneLength ? " (for exactly " + contract.days() + " fixings)" : "");
            for (Verdict.Case each : verdict.cases()) {
                System.out.println("  fixings " + Amounts.series(each.fixingsMicros())
                        + (contract.hasSecondIndex() ? "; second " + Amounts.series(each.secondFixingsMicros()) : "")
                        + ": the engine " + Amounts.describe(each.execution(), contract.terms()));
            }
        }
    }

    private static ObjectNode toJson(Contract contract, List<Verdict> verdicts) {
        ObjectNode answer = JsonMapper.shared()
                .createObjectNode()
                .put("days", contract.days())
                .put("minPrice", Amounts.json(contract.minPriceMicros()))
                .put("maxPrice", Amounts.json(contract.maxPriceMicros()));
        for (Verdict verdict : verdicts) {
            ArrayNode cases = answer.withArray("properties")
                    .addObject()
                    .put("property", word(verdict.property()))
                    .put("status", word(verdict.status()))
                    .put("note", verdict.note())
                    .putArray("cases");
            for (Verdict.Case each : verdict.cases()) {
                ObjectNode row = Amounts.write(each.execution(), contract.terms(), cases.addObject());
                Arrays.stream(each.fixingsMicros()).mapToObj(Amounts::json).forEach(row.putArray("fixings")::add);
                Arrays.stream(each.secondFixingsMicros())
                        .mapToObj(Amounts::json)
                        .forEach(row.putArray("secondFixings")::add);
            }
        }
        return answer;
    }
}
