package org.calx.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Services share typed facts, because a file does not reach another host or a confined process. */
class SharedFilesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern TEXT_FILE = Pattern.compile("\"(\\w[\\w-]*\\.(?:txt|tsv|list|properties))\"");

    /** Each file with the reason why it is no fact of a service. */
    private static final Map<String, String> ALLOWED = Map.of(
            "admitted-accounts.txt", "an operator's setting, which no service writes",
            "entry_points.txt", "a member of the Python wheel that a gateway serves",
            "open-fixings.tsv", "the publisher's own state",
            "statement-12-2027-01-15.txt", "an example in the reference",
            "zh.txt", "the ending of a customer's statement");

    @Test
    void servicesNameOnlyListedTextFiles() throws IOException {
        Set<String> named = new TreeSet<>();
        for (String folder : List.of("runtime", "services", "compute/grid", "compute/invoicing", "exchange/gateway")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                for (Path file : files.filter(each -> each.toString().matches(".*/src/main/.*\\.java"))
                        .toList()) {
                    String source = Files.readString(file);
                    TEXT_FILE.matcher(source).results().forEach(found -> named.add(found.group(1)));
                    assertThat(source.contains("AdmittedAccounts.write"))
                            .as("%s writes a list of accounts", file)
                            .isFalse();
                }
            }
        }
        assertThat(named)
                .as("declare a Fact in SharedFacts, or list the file with its reason")
                .containsExactlyInAnyOrderElementsOf(ALLOWED.keySet());
    }
}
