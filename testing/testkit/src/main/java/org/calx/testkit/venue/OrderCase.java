package org.calx.testkit.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.testkit.process.Launcher;

/** A case of {@code testing/cases/orders.txt}, whose header describes the format. */
public record OrderCase(String title, List<Step> steps) {
    private static final String CASE = "case ";

    /**
     * One line of a case.
     *
     * @param verb its first word
     * @param id the order that it is about, or empty
     * @param terms its terms or facts
     * @param isAccepted whether its answer is {@code accepted}
     */
    public record Step(String line, String verb, String id, Map<String, String> terms, boolean isAccepted) {
        /** Reads a line that is neither a comment nor a title. */
        public static Step parse(String line) {
            String[] sides = line.split(" => ");
            String[] words = sides[0].split(" +");
            String id = "";
            Map<String, String> terms = new LinkedHashMap<>();
            for (int i = 1; i < words.length; i++) {
                String[] pair = words[i].split("=", 2);
                if (pair.length == 1) {
                    id = pair[0];
                } else {
                    terms.put(pair[0], pair[1]);
                }
            }
            return new Step(line, words[0], id, terms, sides.length > 1 && "accepted".equals(sides[1]));
        }

        public boolean has(String key) {
            return terms.containsKey(key);
        }

        /** Empty if it is left out. */
        public String text(String key) {
            return terms.getOrDefault(key, "");
        }

        /** 0 if it is left out. */
        public long number(String key) {
            return Long.parseLong(terms.getOrDefault(key, "0"));
        }
    }

    /** All cases of the file. */
    public static List<OrderCase> all() {
        List<OrderCase> cases = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(Launcher.root().resolve("testing/cases/orders.txt"))) {
                if (line.startsWith(CASE)) {
                    cases.add(new OrderCase(line.substring(CASE.length()), new ArrayList<>()));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    cases.getLast().steps().add(Step.parse(line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return cases;
    }
}
