package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.calx.lab.scenario.ScenarioRunner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rulebook's tables of journal entries, which are worked by hand. */
class WorkedEntriesTest {
    private static final Path RULEBOOK = Path.of("..", "..", "docs", "rulebook");
    private static final Path SCENARIOS = Path.of("src", "test", "resources", "golden");
    private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| (\\S+) → (\\S+) \\| ([\\d,.]+) \\|");

    @ParameterizedTest
    @CsvSource({"holds, holds", "payments, payments", "ledger, error-trades", "block-trades, error-trades"})
    void theExchangePostsThemInThatOrder(String page, String scenario) throws IOException {
        List<String> entries = ROW.matcher(Files.readString(RULEBOOK.resolve(page + ".md")))
                .results()
                .map(row -> "kind=%s debit=%s credit=%s amount=%s USD"
                        .formatted(
                                row.group(1),
                                account(row.group(2)),
                                account(row.group(3)),
                                row.group(4).replace(",", "")))
                .toList();
        StringBuilder events = new StringBuilder();
        ScenarioRunner.run(SCENARIOS.resolve(scenario + ".scenario"), events);

        assertThat(entries).hasSizeGreaterThan(3);
        assertThat(events).containsSubsequence(entries);
    }

    /** The house's accounts are written as code, and customers by their names. */
    private static String account(String cell) {
        return cell.startsWith("`") ? cell.replace("`", "") : cell.toLowerCase(Locale.ROOT);
    }
}
