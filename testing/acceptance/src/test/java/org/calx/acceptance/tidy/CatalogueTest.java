package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.acceptance.reference.ReferencePages;
import org.junit.jupiter.api.Test;

class CatalogueTest {
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\"");

    private final SourceTree tree = SourceTree.find();

    @Test
    void everyMessageIsOnAPageOfTheSpecification() {
        String pages = String.join("\n", ReferencePages.of(tree.root()).values())
                + text(tree.files(name -> name.startsWith("docs/") && name.endsWith(".md")));
        List<String> messages = MESSAGE.matcher(text(tree.files("common/catalogue/calx.xml"::equals)))
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
        assertThat(messages).hasSizeGreaterThan(90);
        assertThat(messages)
                .filteredOn(message -> !pages.contains("`" + message + "`"))
                .isEmpty();
    }

    private static String text(List<Path> files) {
        return files.stream().flatMap(file -> SourceTree.lines(file).stream()).collect(Collectors.joining("\n"));
    }
}
