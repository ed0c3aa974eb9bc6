package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between pages, and the pages that source files cite, lead to files and headings that exist. */
class DocLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern LOCAL_LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

    /** A Markdown file, or its address in the served manual, with an optional heading. */
    private static final Pattern CITED_PAGE =
            Pattern.compile("(docs/(?<=\\bdocs/)(?!index\\.)[\\w/-]+)\\.(?:md|html)(?:#([\\p{L}\\d_-]+))?");

    @Test
    void everyLinkLeadsToAFileAndHeading() {
        SourceTree tree = SourceTree.find();
        assertThat(tree.endingWith(".md")).hasSizeGreaterThan(50);
        assertThat(brokenLinks(tree)).isEmpty();
    }

    @Test
    void everyPageThatASourceFileCitesExists() {
        SourceTree tree = SourceTree.find();
        List<String> missing = new ArrayList<>();
        Map<Path, Set<String>> anchorsByPage = new HashMap<>();
        for (Path file : tree.endingWith(".java", ".ts", ".tsx", ".sh", ".xml", ".yml", ".scenario", ".txt", "calx")) {
            CITED_PAGE
                    .matcher(text(file))
                    .results()
                    .filter(page -> !exists(tree.root().resolve(page.group(1) + ".md"), page.group(2), anchorsByPage))
                    .forEach(page -> missing.add(tree.name(file) + ": " + page.group()));
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void findsAMissingFileAndAMissingHeading(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b.md"), "# P&L of `calx maker`\n## Twice\n## Twice\n```\n# code\n```\n");
        Files.writeString(
                folder.resolve("a.md"),
                "[1](b.md#pl-of-calx-maker) [2](b.md#twice-1) [3](b.md#code) [4](c.md) `[5](d.md)` [6](https://e.org)");
        assertThat(brokenLinks(SourceTree.at(folder))).containsExactly("a.md: ](b.md#code)", "a.md: ](c.md)");
    }

    private static List<String> brokenLinks(SourceTree tree) {
        List<String> broken = new ArrayList<>();
        Map<Path, Set<String>> anchorsByPage = new HashMap<>();
        for (Path page : tree.endingWith(".md")) {
            LOCAL_LINK
                    .matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""))
                    .results()
                    .filter(link -> !exists(
                            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)),
                            link.group(2),
                            anchorsByPage))
                    .forEach(link -> broken.add(tree.name(page) + ": " + link.group()));
        }
        return broken;
    }

    private static boolean exists(Path target, String anchor, Map<Path, Set<String>> anchorsByPage) {
        return Files.exists(target)
                && (anchor == null
                        || anchorsByPage
                                .computeIfAbsent(target, DocLinksTest::anchors)
                                .contains(anchor));
    }

    /** The anchors that GitHub gives a page's headings; a repeated heading gets a number. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose(page)).results().forEach(heading -> {
            String slug = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        ANCHOR.matcher(prose(page)).results().forEach(anchor -> anchors.add(anchor.group(1)));
        return anchors;
    }

    private static String prose(Path page) {
        return CODE_BLOCK.matcher(text(page)).replaceAll("");
    }

    private static String text(Path file) {
        return String.join("\n", SourceTree.lines(file));
    }
}
