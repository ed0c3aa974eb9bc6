package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.calx.acceptance.reference.ReferencePages;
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

    /** Pages for users, without those that are about releases, tests or measurements. */
    private static final Pattern USERS_PAGE =
            Pattern.compile("docs/(?!internals/|performance|tested|operating/upgrade).*\\.md");

    private static final String UPGRADES = "move it to docs/operating/upgrade.md";
    private static final String TESTS = "move it to docs/tested.md";
    private static final Map<String, String> DIARY = Map.of(
            "protocol (version )?\\d+|(Calx|release|before|since) 0\\.\\d", UPGRADES,
            "(earlier|older|previous) (releases?|venues?)", UPGRADES,
            "untested|(been|not|only|never) tested|tested (only|with|on|against)|stand-ins?", TESTS,
            "(has|have) (not been|never been|never) (run|tried)|(has|have) run only|no (real|live) \\w+ has", TESTS);

    @Test
    void usersPagesHaveNoHistoryOrTestStatus() {
        SourceTree tree = SourceTree.find();
        List<Path> pages = tree.files(USERS_PAGE.asMatchPredicate());
        assertThat(pages).hasSizeGreaterThan(50);
        assertThat(pages.stream().flatMap(page -> findings(String.join("\n", SourceTree.lines(page)), DIARY).stream()
                        .map(each -> tree.name(page) + each)))
                .isEmpty();
    }

    @Test
    void findsHistoryAndTestStatus() {
        assertThat(findings("It needs protocol 13, and is tested on Linux. Covenants are tested monthly.", DIARY))
                .containsExactlyInAnyOrder(": 'protocol 13': " + UPGRADES, ": 'tested on': " + TESTS);
    }

    @Test
    void theManualUsesTheStandardTerms() {
        SourceTree tree = SourceTree.find();
        List<Path> pages = tree.files(name -> name.endsWith(".md") && !name.contains("/src/"));
        assertThat(pages).hasSizeGreaterThan(50);
        List<String> found = new ArrayList<>();
        for (Path page : pages) {
            findings(String.join("\n", SourceTree.lines(page))).forEach(each -> found.add(tree.name(page) + each));
        }
        ReferencePages.of(tree.root())
                .forEach((page, text) -> findings(text).forEach(each -> found.add(tree.name(page) + each)));
        assertThat(found).isEmpty();
    }

    @Test
    void findsWholeWordsOutsideCode() {
        assertThat(findings("The operators' Door. This `door` is in the history.\n```\nsomebody\n```\n"))
                .containsExactly(": 'Door': tab, admin endpoint or connector");
    }

    private static List<String> findings(String page) {
        return findings(page, REPLACEMENTS);
    }

    private static List<String> findings(String page, Map<String, String> rules) {
        String prose = CODE.matcher(page).replaceAll("");
        List<String> found = new ArrayList<>();
        rules.forEach((words, instead) -> Pattern.compile("(?i)\\b(" + words + ")\\b")
                .matcher(prose)
                .results()
                .forEach(word -> found.add(": '" + word.group() + "': " + instead)));
        return found;
    }
}
