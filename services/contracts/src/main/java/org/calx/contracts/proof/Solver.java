package org.calx.contracts.proof;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;

/** Asks the SMT solver Z3, as a process of its own for each question, so that a timeout always ends it. */
public final class Solver {
    private static final Pattern VALUE = Pattern.compile("\\((t\\d+)\\s+(?:#x(\\p{XDigit}+)|(\\(- )?(\\d+))");

    enum Status {
        POSSIBLE,
        IMPOSSIBLE,
        UNKNOWN
    }

    /** @param values of the variables by name, if the condition is possible */
    record Answer(Status status, Map<String, Long> values) {
        long[] valuesOf(List<Term> inputs) {
            return inputs.stream()
                    .mapToLong(input -> values.getOrDefault(input.name(), input.min))
                    .toArray();
        }
    }

    private final String program;
    private final Consumer<String> scripts;

    /**
     * @param program the solver's executable
     * @param scripts receives each SMT-LIB script that is asked
     */
    public Solver(String program, Consumer<String> scripts) {
        this.program = program;
        this.scripts = scripts;
    }

    /** Whether the condition can hold. Integers get half of the time that is left, and bit-vectors the rest. */
    Answer solve(Term condition, List<Term> inputs, long deadlineNs) {
        if (condition.isConstant()) {
            return new Answer(condition.is(0) ? Status.IMPOSSIBLE : Status.POSSIBLE, Map.of());
        }
        Answer answer = solve(new IntegerEncoding(), condition, inputs, (deadlineNs - System.nanoTime()) / 2);
        return answer.status == Status.UNKNOWN
                ? solve(new BitVectorEncoding(), condition, inputs, deadlineNs - System.nanoTime())
                : answer;
    }

    Answer solve(Encoding encoding, Term condition, List<Term> inputs, long timeoutNs) {
        List<Term> variables =
                inputs.stream().filter(input -> !input.isConstant()).distinct().toList();
        String script = timeoutNs > 0 ? encoding.script(condition, variables) : null;
        if (script == null) {
            return new Answer(Status.UNKNOWN, Map.of());
        }
        scripts.accept(script);
        String names = variables.stream().map(Term::name).collect(Collectors.joining(" "));
        String output = run(script + "(get-value (" + names + "))\n", timeoutNs);
        Map<String, Long> values = new HashMap<>();
        for (Matcher found = VALUE.matcher(output); found.find(); ) {
            values.put(
                    found.group(1),
                    found.group(2) != null
                            ? Long.parseUnsignedLong(found.group(2), 16)
                            : Long.parseLong((found.group(3) == null ? "" : "-") + found.group(4)));
        }
        String verdict = output.lines().findFirst().orElse("no output");
        return switch (verdict) {
            case "sat" -> new Answer(Status.POSSIBLE, values);
            case "unsat" -> new Answer(Status.IMPOSSIBLE, values);
            case "unknown", "timeout" -> new Answer(Status.UNKNOWN, values);
            default -> throw new UserError(ExitCode.FAILED, "the solver " + program + " failed: " + verdict);
        };
    }

    private String run(String script, long timeoutNs) {
        try {
            java.nio.file.Path input = Files.createTempFile("calx-proof", ".smt2");
            try {
                return run(Files.writeString(input, script).toFile(), timeoutNs);
            } finally {
                Files.delete(input);
            }
        } catch (IOException e) {
            throw new UserError(
                    ExitCode.FAILED,
                    "cannot run the SMT solver " + program
                            + "; install Z3 (apt install z3, brew install z3 or pip install z3-solver), or name it with --solver",
                    e);
        }
    }

    /** The output is a few values, so it fits the pipe's buffer while this waits. */
    private String run(File script, long timeoutNs) throws IOException {
        Process process = new ProcessBuilder(program, "-smt2", "-in")
                .redirectInput(script)
                .redirectErrorStream(true)
                .start();
        try {
            return process.waitFor(timeoutNs, TimeUnit.NANOSECONDS)
                    ? new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    : "timeout";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "timeout";
        } finally {
            process.destroyForcibly();
        }
    }
}
