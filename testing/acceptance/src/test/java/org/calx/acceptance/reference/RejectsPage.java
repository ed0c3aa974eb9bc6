package org.calx.acceptance.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RejectCode;
import org.calx.model.RejectPrecedence;
import org.calx.model.RejectReason;

/** Completes the stored page of reject reasons: tables from the code replace its last section. */
final class RejectsPage {
    private static final String LAST_HEADING = "## All reasons";
    private static final String TABLES = """


            The table is in order of precedence: a command that fails several checks gets the first reason.

            | Reason | Meaning | What to do | API error |
            | --- | --- | --- | --- |
            %s

            ## Errors of the gateway

            | Code | Name | Meaning |
            | --- | --- | --- |
            %s
            """;

    private RejectsPage() {}

    /** The whole page, in Markdown. */
    static String render(Path checkout) throws IOException {
        String stored = Files.readString(checkout.resolve("docs/reference/rejects.md"));
        Map<RejectReason, String> advice = advice(checkout);
        String reasons = RejectPrecedence.order().stream()
                .map(reason -> row(reason, advice.getOrDefault(reason, "")))
                .collect(Collectors.joining("\n"));
        String errors = Arrays.stream(ErrorCode.values())
                .map(error -> "| %d | `%s` | %s |".formatted(error.code(), error.symbol(), error.meaning()))
                .collect(Collectors.joining("\n"));
        return stored.substring(0, stored.indexOf(LAST_HEADING)) + LAST_HEADING + TABLES.formatted(reasons, errors);
    }

    /** What a user should do about each reason. */
    static Map<RejectReason, String> advice(Path checkout) throws IOException {
        return Files.readAllLines(checkout.resolve("manual/reject-advice.tsv")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split("\t", 2))
                .collect(Collectors.toMap(cells -> RejectReason.valueOf(cells[0]), cells -> cells[1]));
    }

    private static String row(RejectReason reason, String advice) {
        RejectCode error = RejectCode.of(reason);
        return "| `%s` | %s | %s | `%s` (%d) |".formatted(reason, reason.text(), advice, error.symbol(), error.code());
    }
}
