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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.calx.acceptance.reference.ReferencePages;
import org.calx.testkit.process.Launcher;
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

    private final Map<Path, Set<String>> anchorsByPage = new HashMap<>();

    @Test
    void everyLinkLeadsToAFileAndHeading() {
        SourceTree tree = SourceTree.find();
        assertThat(tree.endingWith(".md")).hasSizeGreaterThan(50);
        assertThat(brokenLinks(tree)).isEmpty();
        generated().forEach((page, text) -> assertThat(
                        brokenLinks(page, text, generated().keySet()))
                .as(tree.name(page))
                .isEmpty());
    }

    @Test
    void everyPageThatASourceFileCitesExists() {
        SourceTree tree = SourceTree.find();
        List<String> missing = new ArrayList<>();
        for (Path file : tree.endingWith(".java", ".ts", ".tsx", ".sh", ".xml", ".yml", ".scenario", ".txt", "calx")) {
            CITED_PAGE
                    .matcher(text(file))
                    .results()
                    .filter(page -> !exists(tree.root().resolve(page.group(1) + ".md"), page.group(2), Set.of()))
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

    /** A stored page links only to stored files, so that its links also work on a Git host. */
    private List<String> brokenLinks(SourceTree tree) {
        return tree.endingWith(".md").stream()
                .flatMap(page ->
                        brokenLinks(page, text(page), Set.of()).stream().map(link -> tree.name(page) + ": " + link))
                .toList();
    }

    private List<String> brokenLinks(Path page, String text, Set<Path> unstoredPages) {
        return LOCAL_LINK
                .matcher(CODE_SPAN.matcher(prose(text)).replaceAll(""))
                .results()
                .filter(link -> !exists(
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2),
                        unstoredPages))
                .map(MatchResult::group)
                .toList();
    }

    private boolean exists(Path target, String anchor, Set<Path> unstoredPages) {
        return (Files.exists(target) || unstoredPages.contains(target))
                && (anchor == null
                        || anchorsByPage
                                .computeIfAbsent(target, DocLinksTest::anchors)
                                .contains(anchor));
    }

    private static Map<Path, String> generated() {
        return ReferencePages.of(Launcher.root());
    }

    /** The anchors that GitHub gives a page's headings; a repeated heading gets a number. */
    private static Set<String> anchors(Path page) {
        String prose = prose(generated().containsKey(page) ? generated().get(page) : text(page));
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose).results().forEach(heading -> {
            String slug = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        ANCHOR.matcher(prose).results().forEach(anchor -> anchors.add(anchor.group(1)));
        return anchors;
    }

    private static String prose(String text) {
        return CODE_BLOCK.matcher(text).replaceAll("");
    }

    private static String text(Path file) {
        return String.join("\n", SourceTree.lines(file));
    }
}
