package org.calx.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AllBenchTest {
    private static final List<JsonNode> LINES = Stream.of(
                    "{\"case\":\"small\",\"ours\":{\"median\":2},\"theirs\":null}",
                    "{\"case\":\"large\",\"ours\":{\"median\":12345},\"theirs\":49380}")
            .map(JsonMapper.shared()::readTree)
            .toList();
    private static final Figure TIME = Figure.of("time", "ns", "ours.median", "peer", "theirs");

    @Test
    void aRowHasTheRoundedNumbersOfItsCase() {
        assertThat(TIME.in("large").row("core", LINES))
                .isEqualTo("| `core` | time | 12,300 ns | peer: 49,400 ns | 0.25 |\n");
        assertThat(Figure.of("time", "{ours.median/1000} µs").row("core", LINES))
                .contains("| 0.002 µs |");
    }

    @Test
    void aPeerThatDidNotRunFailsTheRow() {
        assertThatThrownBy(() -> TIME.in("small").row("core", LINES)).hasMessageContaining("theirs");
    }

    @Test
    void onlyTheResultsOfThePageAreReplaced() {
        assertThat(AllBench.withResults("# A\n\n## Results\n\nold\n\nrows\n\n## B\n\nb\n\n## C\n", "$1\n"))
                .isEqualTo("# A\n\n## Results\n\n$1\n\n## B\n\nb\n\n## C\n");
    }

    @Test
    void everyRunHasValidArgumentsAndItsRowsInTheManual() throws IOException {
        String page = Files.readString(Path.of("../../docs/performance.md"));
        for (Headlines.Run run : Headlines.runs(null)) {
            var parsed = new CommandLine(Bench.class).parseArgs(run.arguments().toArray(String[]::new));
            assertThat(parsed.subcommand().commandSpec().name()).isEqualTo(run.name());
            run.figures().forEach(figure -> assertThat(page).contains("| " + figure.name() + " |"));
        }
    }
}
