package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual uses the industry's terms, although released identifiers use others. Text in backticks is exempt. */
class DocWordingTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\n]*`");

    /** Only words that have no ordinary use in this manual, each with what to write instead. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "somebody|he|him|his", "name the subject",
            "doors?", "tab, admin endpoint or connector",
            "refusals?", "rejection",
            "patience", "timeout",
            "beside the book", "off-book",
            "loss(es)? at once", "immediate loss",
            "sets? anew|counted anew|begins? anew", "reset, recomputed or restart");

    @Test
    void theManualUsesTheStandardTerms() {
        SourceTree tree = SourceTree.find();
        List<Path> pages = tree.files(name -> name.endsWith(".md") && !name.contains("/src/"));
        assertThat(pages).hasSizeGreaterThan(50);
        List<String> found = new ArrayList<>();
        for (Path page : pages) {
            findings(String.join("\n", SourceTree.lines(page))).forEach(each -> found.add(tree.name(page) + each));
        }
        assertThat(found).isEmpty();
    }

    @Test
    void findsWholeWordsOutsideCode() {
        assertThat(findings("The operators' Door. This `door` is in the history.\n```\nsomebody\n```\n"))
                .containsExactly(": 'Door': tab, admin endpoint or connector");
    }

    private static List<String> findings(String page) {
        String prose = CODE.matcher(page).replaceAll("");
        List<String> found = new ArrayList<>();
        REPLACEMENTS.forEach((words, instead) -> Pattern.compile("(?i)\\b(" + words + ")\\b")
                .matcher(prose)
                .results()
                .forEach(word -> found.add(": '" + word.group() + "': " + instead)));
        return found;
    }
}
