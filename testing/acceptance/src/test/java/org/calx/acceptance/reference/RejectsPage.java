package org.calx.acceptance.reference;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.gateway.rpc.RejectCode;
import org.calx.model.RejectPrecedence;
import org.calx.model.RejectReason;

/** Rebuilds the table of reject reasons from the code. The advice column and the text around the table are written by hand. */
final class RejectsPage {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|[^|]*\\|([^|]*)\\|.*\n");
    private static final Pattern ROWS = Pattern.compile("(?m)(?:^\\| `.*\n)+");

    private RejectsPage() {}

    /** The page with current rows. A new reason gets an empty advice cell, which fails the core's RejectsPageTest. */
    static String refresh(String page) {
        Map<String, String> advice = ROW.matcher(page)
                .results()
                .collect(Collectors.toMap(
                        row -> row.group(1), row -> row.group(2).strip(), (first, second) -> first));
        String rows = RejectPrecedence.order().stream()
                .map(reason -> row(reason, advice.getOrDefault(reason.name(), "")))
                .collect(Collectors.joining());
        return ROWS.matcher(page).replaceFirst(Matcher.quoteReplacement(rows));
    }

    private static String row(RejectReason reason, String advice) {
        RejectCode error = RejectCode.of(reason);
        return "| `%s` | %s | %s | `%s` (%d) |\n"
                .formatted(reason, reason.text(), advice, error.symbol(), error.code());
    }
}
