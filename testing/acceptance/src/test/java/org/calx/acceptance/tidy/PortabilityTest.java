package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A checkout works on macOS, which ignores case and has BSD's tools, and in WSL. */
class PortabilityTest {
    /** An import leaves these endings out. */
    private static final Pattern MODULE_ENDING = Pattern.compile("\\.(tsx?|jsx?|m[jt]s)$");

    private static final Pattern GNU_ONLY = Pattern.compile("\\b(sed( -\\w+)* -\\w*[ir]\\b|readlink -\\w*[em]|stat -c"
            + "|date -d|grep -\\w*P|find .* -(printf|regextype)|cp --|mv -T|head -n -\\d|mktemp --)");

    private final SourceTree tree = SourceTree.find();

    @Test
    void noTwoNamesDifferOnlyByCase() {
        Set<String> names = tree.files(_ -> true).stream()
                .flatMap(file -> {
                    Path relative = tree.root().relativize(file);
                    return IntStream.rangeClosed(1, relative.getNameCount())
                            .mapToObj(count -> relative.subpath(0, count).toString());
                })
                .map(name -> MODULE_ENDING.matcher(name).replaceAll(".js"))
                .collect(Collectors.toSet());

        assertThat(names.stream().map(name -> name.toLowerCase(Locale.ROOT))).doesNotHaveDuplicates();
    }

    @Test
    void gitConvertsNoLineEndings() {
        assertThat(SourceTree.lines(tree.root().resolve(".gitattributes"))).contains("* -text");
    }

    @Test
    void theWorkflowInstallsWhatTheMavenWrapperNeedsAndUbuntuInWslLacks() {
        assertThat(SourceTree.lines(tree.root().resolve(".github/workflows/ci.yml")))
                .anyMatch(line -> line.matches(" *additional-packages:.* unzip\\b.*"));
    }

    /** The packages are made on Linux. */
    @Test
    void theLaunchersUseNoFlagThatOnlyGnuToolsHave() {
        List<Path> scripts = tree.files(name -> name.matches(
                "calx|common/catalogue/.*\\.sh|packaging/(installed/(calx|.*\\.sh)|launcher/(?!package|bom).*\\.sh)"));

        assertThat(scripts).hasSizeGreaterThan(8);
        assertThat(scripts.stream().flatMap(script -> SourceTree.lines(script).stream()))
                .noneMatch(GNU_ONLY.asPredicate());
    }
}
