package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Code decides by codes and types, because the wording of a message can change. The rule sees a search only within one line. */
class WordingRuleTest {
    private static final String LISTED = "testing/acceptance/src/test/resources/tidy/text-searches.txt";
    private static final Pattern PRODUCT =
            Pattern.compile("(?!testing/).*/src/main/.*\\.java|(ui|sdk/\\w+)/src/(?!.*api/).*\\.(tsx?|py)");
    private static final String MESSAGE =
            "\\b(getMessage|message|reason|error|detail|note|notice|problem|rejection|why)";
    private static final String CALL = "\\.(contains|includes|starts[Ww]ith|ends[Ww]ith|matches)\\(";
    private static final String PHRASE = "[\"'][^\"']*[a-z]{2} [a-z]{2}[^\"']*[\"']";
    private static final Pattern SEARCH = Pattern.compile(String.join(
            "|",
            MESSAGE + "(\\(\\))?\\??" + CALL,
            "\\.(matcher|test|exec)\\([\\w.]*" + MESSAGE + "(\\(\\))?\\)(?!\\.replace)",
            CALL + PHRASE,
            CALL + "[\\w.]+[A-Z]\\.text\\(\\)",
            PHRASE + " (not )?in \\w+[.\\[(]"));
    private static final String[] HINTS = {
        "ith(", ".contains(", ".includes(", ".matche", ".test(", ".exec(", "\" in ", "\" not in "
    };

    @Test
    void noFileGainsASearchOfAMessage() throws IOException {
        SourceTree tree = SourceTree.find();
        Map<String, Integer> counts = new TreeMap<>();
        for (Path file : tree.files(PRODUCT.asMatchPredicate())) {
            counts.put(tree.name(file), searches(Files.readString(file)));
        }

        assertThat(Ratchet.read(tree.root().resolve(LISTED)).complaints(counts, 0, _ -> true))
                .as("searches of text beyond %s: give the cause a code", LISTED)
                .isEmpty();
    }

    @Test
    void theRuleFindsSearchesInEachLanguage() {
        assertThat(searches("""
            e.getMessage().contains("funds")
            HELD.matcher(e.getMessage()).find()
            last.text().endsWith(RejectReason.ALLOWANCE_EXCEEDED.text())
            text.includes('easy to guess')
            "has not allowed" in view["message"]
            """)).isEqualTo(5);
        assertThat(searches("TRANSIENT.contains(e.error()) || path.endsWith(\".csv\")"))
                .isZero();
    }

    private static int searches(String source) {
        return (int) source.lines().filter(WordingRuleTest::isSearch).count();
    }

    /** The hints spare most lines the slow pattern. */
    private static boolean isSearch(String line) {
        for (String hint : HINTS) {
            if (line.contains(hint)) {
                return SEARCH.matcher(line).find();
            }
        }
        return false;
    }
}
