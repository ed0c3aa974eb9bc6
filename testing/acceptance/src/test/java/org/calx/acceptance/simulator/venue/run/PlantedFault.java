package org.calx.acceptance.simulator.venue.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.testkit.process.Launcher;

/** One line of {@code testing/planted-faults.tsv}. */
record PlantedFault(String name, String module, String className, String code, String change) {
    static List<PlantedFault> all() throws IOException {
        return Files.readAllLines(Launcher.root().resolve("testing/planted-faults.tsv")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t"))
                .map(cells -> new PlantedFault(cells[0], cells[1], cells[2], cells[3], cells[4]))
                .toList();
    }

    /** Returns the source file that has its code. */
    Path file() throws IOException {
        try (Stream<Path> files = Files.walk(Launcher.root().resolve(module).resolve("src/main/java"))) {
            for (Path file :
                    files.filter(each -> each.endsWith(className + ".java")).toList()) {
                if (pattern().matcher(Files.readString(file)).results().count() == 1) {
                    return file;
                }
            }
        }
        throw new AssertionError(
                className + " no longer has exactly one " + code + "; move " + name + " in testing/planted-faults.tsv");
    }

    /** Returns its file's text with a call of the {@link FaultSwitch} around the marked code. */
    String plantIn(String source) {
        MatchResult found = pattern().matcher(source).results().findFirst().orElseThrow();
        String call = "%s(\"%s\", %s, %s)"
                .formatted(change.matches("\\d+") ? "scale" : "replace", name, found.group(1), change);
        return source.substring(0, found.start(1)) + FaultSwitch.class.getName() + "." + call
                + source.substring(found.end(1));
    }

    private Pattern pattern() {
        String[] parts = code.split("\\[\\[|]]", -1);
        return Pattern.compile(anyLayout(parts[0]) + "(" + anyLayout(parts[1]) + ")" + anyLayout(parts[2]));
    }

    private static String anyLayout(String text) {
        return text.replace(" ", "")
                .chars()
                .mapToObj(each -> Pattern.quote(Character.toString(each)) + "\\s*")
                .collect(Collectors.joining());
    }
}
