package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.lab.scenario.ScenarioRunner;
import org.calx.model.ProtocolVersion;

/**
 * The events of a scenario on an open venue with the months MAR and APR at 3.00, their spread ROLL, and the perpetual PERP. Only what
 * follows the line {@code ---} is kept, if there is one. Each scenario is also run with a restart before every command.
 */
final class Played {
    private static final String MARKER = "operator: heartbeat";
    private static final String VENUE = """
            operator: market GPUS first 2027-02-01
            operator: product B200 compute market GPUS currency USD tick 0.01 unit GPU-hour
            operator: parameters B200 band 0.50 stale 48h
            operator: instrument MAR product B200 fixings 2027-03-01 2027-03-31 units 10 reference 3.00
            operator: instrument APR product B200 fixings 2027-04-01 2027-04-30 units 10 reference 3.00
            operator: instrument ROLL product B200 fixings 2027-03-01 2027-03-31 units 10 legs MAR APR
            operator: instrument PERP product B200 fixings 3000-01-01 3000-01-01 units 10 reference 3.00 funding-limit 1000
            operator: array MAR version 1 scan 0.40
            operator: array APR version 1 scan 0.40
            operator: array PERP version 1 scan 0.40
            operator: mark MAR 3.00
            operator: mark APR 3.00
            operator: mark PERP 3.00
            operator: account ida
            operator: account joe
            operator: account kim
            operator: account leo
            operator: deposit ida 500000 USD
            operator: deposit joe 500000 USD
            operator: deposit kim 500000 USD
            operator: deposit leo 500000 USD
            operator: phase GPUS 2027-02-01 open
            """;

    private final List<String> lines;

    private Played(List<String> lines) {
        this.lines = lines;
    }

    /** Runs it by the newest rules. {@code call} and {@code open} are short for the market's phases. */
    static Played play(String scenario) {
        return play(ProtocolVersion.newest(), scenario);
    }

    static Played play(ProtocolVersion version, String scenario) {
        String versions = IntStream.rangeClosed(2, version.number())
                .mapToObj(number -> "operator: protocol " + number + "\n")
                .collect(Collectors.joining());
        String commands = scenario.replaceAll("(?m)^---$", MARKER)
                .replaceAll("(?m)^call$", "operator: phase GPUS 2027-02-01 auction")
                .replaceAll("(?m)^open$", "operator: phase GPUS 2027-02-01 open");
        // The last command lets the timer finish what is due.
        String text = run("operator: open\n" + versions + VENUE + commands + "operator: mark APR 3.00\n");
        return new Played(text.substring(Math.max(0, text.indexOf(MARKER)))
                .lines()
                .map(String::strip)
                .toList());
    }

    private static String run(String scenario) {
        try {
            Path file = Files.writeString(Files.createTempFile("rules", ".scenario"), scenario);
            try {
                StringBuilder events = new StringBuilder();
                StringBuilder withRestarts = new StringBuilder();
                ScenarioRunner.run(file, events);
                ScenarioRunner.run(file, withRestarts, _ -> true);
                assertThat(withRestarts).hasToString(events.toString());
                return events.toString();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each trade as instrument, lots and price. */
    List<String> trades() {
        return fields("trade", "instrument", "quantity", "price");
    }

    /** Each trade as the resting order and its lots. */
    List<String> restingFills() {
        return fields("trade", "resting", "quantity");
    }

    /** Each cancellation as order and reason. */
    List<String> cancels() {
        return fields("orderCancelled", "order", "reason");
    }

    /** Of each event of a kind, the values of these fields. */
    List<String> fields(String event, String... names) {
        return lines.stream()
                .filter(line -> line.startsWith(event + " "))
                .map(line ->
                        List.of(names).stream().map(name -> value(line, name)).collect(Collectors.joining(" ")))
                .toList();
    }

    private static String value(String line, String name) {
        Matcher field = Pattern.compile(" " + name + "=(\\S+)").matcher(line);
        assertThat(field.find()).as("%s in %s", name, line).isTrue();
        return field.group(1);
    }
}
