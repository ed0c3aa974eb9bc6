package org.calx.app.supervision;

import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.app.CsvText;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.method.ApiJson;

/** How the commands of supervision print results and report bad input. */
final class Output {
    private Output() {}

    static void json(Object value) {
        System.out.println(ApiJson.MAPPER.writeValueAsString(value));
    }

    static void row(Object... cells) {
        System.out.println(CsvText.line(Stream.of(cells).map(cell -> cell == null ? "" : cell.toString()).toList()));
    }

    /** The result, or a usage error with the message of an {@link IllegalArgumentException}. */
    static <T> T checked(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
