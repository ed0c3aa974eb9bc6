package org.calx.service;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** How {@code /status} shows a service's problems. */
final class ProblemStatus {
    private static final int MAX_SHOWN_PROBLEMS = 10;

    private ProblemStatus() {}

    /** Lists all under {@code openProblems}, and appends the first ones' texts to {@code problem}. */
    static void add(Map<String, Object> status, List<Problem> problems) {
        if (!problems.isEmpty()) {
            status.put("openProblems", problems);
            String text = problems.stream()
                    .limit(MAX_SHOWN_PROBLEMS)
                    .map(Problem::text)
                    .collect(Collectors.joining("; "));
            status.merge("problem", text, (own, typed) -> own + "; " + typed);
        }
    }
}
