package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A Chinese page has the commands of the English page that it links to, so the tests that run those cover both. */
class TranslatedPagesTest {
    private static final Pattern ORIGINAL = Pattern.compile("\\[English]\\((.+?)\\)");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]+`");

    static List<Path> pages() {
        return SourceTree.find().files(name -> name.startsWith("docs/zh/"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void hasTheCodeOfTheEnglishPage(Path page) {
        String chinese = text(page);
        Matcher link = ORIGINAL.matcher(chinese);
        assertThat(link.find()).as("a link named English").isTrue();
        String english = text(page.resolveSibling(link.group(1)));

        assertThat(matches(CODE_BLOCK, chinese)).containsExactlyElementsOf(matches(CODE_BLOCK, english));
        assertThat(spans(chinese)).hasSameElementsAs(spans(english));
    }

    private static List<String> spans(String page) {
        return matches(CODE_SPAN, CODE_BLOCK.matcher(page).replaceAll(""));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String text(Path file) {
        return String.join("\n", SourceTree.lines(file));
    }
}
