package org.calx.acceptance.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.app.internal.grammar.CommandName;
import org.calx.testkit.process.Launcher;
import org.junit.jupiter.api.Test;

/** The manual writes each command by a name, and with options, that the help shows. */
class ManualCommandsTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```|`([^`\n]+)`");

    /** The texts that operators sign begin with "calx operator", and are no commands. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:^ *|[$|;&] |\\(|\\./|=\\S+ |sudo (?:-u calx )?)calx (?!operator )([a-z][^\n|#;&<>)]*)");

    @Test
    void everyCommandOfTheManualIsInTheTree() throws IOException {
        Path root = Launcher.root();
        List<Map.Entry<Path, String>> pages =
                new ArrayList<>(ReferencePages.of(root).entrySet());
        try (Stream<Path> files = Stream.concat(Files.walk(root.resolve("docs")), Files.list(root))) {
            for (Path page : files.filter(
                            file -> root.relativize(file).toString().matches("(?!CHANGELOG).*\\.md"))
                    .toList()) {
                pages.add(Map.entry(page, Files.readString(page)));
            }
        }
        List<String> wrong = new ArrayList<>();
        int count = 0;
        for (Map.Entry<Path, String> page : pages) {
            for (String line : commands(page.getValue())) {
                count++;
                if (!isInTree(line)) {
                    wrong.add(root.relativize(page.getKey()) + ": calx " + line);
                }
            }
        }
        assertThat(count).isGreaterThan(300);
        assertThat(wrong).as("commands that the help does not show").isEmpty();
    }

    @Test
    void findsAnAliasATypoAndAnUnknownOption() {
        assertThat(commands(
                        "`calx compute jobs`, `calx job lsit`, `calx job list`\n```sh\n./calx job list \\\n--all\n```"))
                .map(ManualCommandsTest::isInTree)
                .containsExactly(false, false, true, false);
    }

    private static List<String> commands(String page) {
        return CODE.matcher(page)
                .results()
                .filter(code -> code.group(1) == null || code.group(1).matches("|sh|bash|console"))
                .map(code -> code.group(code.group(1) == null ? 3 : 2)
                        .replace("\\\n", " ")
                        .replaceAll("'[^'\n]*'|\"[^\"\n]*\"", "TEXT"))
                .flatMap(code -> COMMAND.matcher(code).results())
                .map(command -> command.group(1))
                .toList();
    }

    private static boolean isInTree(String line) {
        List<String> words = Stream.of(line.replaceFirst("^help( all)? *", "").split(" +"))
                .takeWhile(word -> !"--".equals(word))
                .toList();
        CommandName name = Commands.ROOT.find(words);
        List<String> rest = words.subList(name.path().size(), words.size());
        if (name.isGroup()) {
            return rest.isEmpty() || !rest.getFirst().matches("[a-z].*|--(?!help).*");
        }
        Set<String> options =
                Commands.find(Commands.VISIBLE, words).optionsMap().keySet();
        return name.needsCheckout()
                || rest.stream()
                        .filter(word -> word.startsWith("--"))
                        .map(word -> word.split("=")[0])
                        .allMatch(option -> options.contains(option)
                                || Commands.IMPLEMENTED.optionsMap().containsKey(option));
    }
}
