package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code bench all}. */
@Command(
        name = "all",
        mixinStandardHelpOptions = true,
        description = "Run every headline benchmark once, and write the table of docs/performance.md.")
final class AllBench implements Callable<Integer> {
    private static final Pattern RESULTS = Pattern.compile("(?s)(?<=\n## Results\n\n).*?(?=\n## )");

    private final Path root = Path.of(System.getProperty("calx.root", "."));
    private final Path outputs = root.resolve(".build/bench-all");

    @Option(
            names = "--workload",
            paramLabel = "FILE",
            description = "The order stream of bench matching. Without it, the order book's row is left out.")
    private Path workload;

    @Option(names = "--resume", description = "Keep the results of the benchmarks that the last run completed.")
    private boolean resume;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (workload != null && !Files.isRegularFile(workload)) {
            throw new IOException(workload + " is not a file");
        }
        if (!resume) {
            IoUtil.delete(outputs.toFile(), false);
        }
        Files.createDirectories(outputs);
        StringBuilder table = new StringBuilder(caption()).append(Figure.HEADER);
        List<String> failures = new ArrayList<>();
        for (Headlines.Run run : Headlines.runs(workload)) {
            try {
                table.append(rows(run));
            } catch (IOException | NoSuchElementException | ArithmeticException e) {
                failures.add(run.name() + ": " + e.getMessage());
            }
        }
        System.out.print(table);
        if (!failures.isEmpty()) {
            throw new IOException(
                    "the page is unchanged; --resume repeats only what failed:\n" + String.join("\n", failures));
        }
        Path page = root.resolve("docs/performance.md");
        Files.writeString(page, withResults(Files.readString(page), table.toString()));
        return 0;
    }

    /** The page with a new body of its section "Results". @throws IllegalArgumentException if it has none */
    static String withResults(String page, String results) {
        Matcher section = RESULTS.matcher(page);
        if (!section.find()) {
            throw new IllegalArgumentException("the page has no section 'Results' before another section");
        }
        return section.replaceFirst(Matcher.quoteReplacement(results));
    }

    private String caption() {
        Conditions machine = Conditions.now();
        String option = workload == null ? "" : " --workload " + workload.getFileName();
        return "`./calx bench all%s` wrote this table on %d cores (%s), with %s.\n\n"
                .formatted(option, machine.cores(), machine.cpu(), machine.jdk());
    }

    /** Runs a benchmark in a process of its own. Its output counts as complete once all of its rows can be filled in. */
    private String rows(Headlines.Run run) throws IOException, InterruptedException {
        Path complete = outputs.resolve(
                "%s-%08x.jsonl".formatted(run.name(), run.arguments().hashCode()));
        if (Files.exists(complete)) {
            return rows(run, complete);
        }
        System.err.println("bench: " + String.join(" ", run.arguments()));
        Path partial = Path.of(complete + ".part");
        ProcessBuilder process = new ProcessBuilder(root.resolve("calx").toString(), "bench");
        process.command().addAll(run.arguments());
        int exitCode =
                process.inheritIO().redirectOutput(partial.toFile()).start().waitFor();
        if (exitCode != 0) {
            throw new IOException("exit code " + exitCode);
        }
        String rows = rows(run, partial);
        Files.move(partial, complete);
        return rows;
    }

    private static String rows(Headlines.Run run, Path output) throws IOException {
        List<JsonNode> lines = Files.readAllLines(output).stream()
                .filter(line -> line.startsWith("{"))
                .map(JsonMapper.shared()::readTree)
                .toList();
        StringBuilder rows = new StringBuilder();
        run.figures().forEach(figure -> rows.append(figure.row(run.name(), lines)));
        return rows.toString();
    }
}
