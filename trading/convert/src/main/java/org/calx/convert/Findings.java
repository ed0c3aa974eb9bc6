package org.calx.convert;

import java.util.LinkedHashSet;
import java.util.Set;

/** What went wrong with one message: errors, which prevent its conversion, and losses, which the user may accept. */
final class Findings {
    private static final int MAX_QUOTED_CHARS = 80;

    final Set<String> errors = new LinkedHashSet<>();
    final Set<String> losses = new LinkedHashSet<>();

    /** @throws ConversionException with all errors, if there are any */
    void throwErrors(String subject) {
        if (!errors.isEmpty()) {
            throw new ConversionException(subject + ": " + String.join("; ", errors));
        }
    }

    /** A value from a file, safe for a terminal and a log. */
    static String quote(String value) {
        String shown = value.length() > MAX_QUOTED_CHARS ? value.substring(0, MAX_QUOTED_CHARS) + "..." : value;
        return "'" + shown.replace("\n", "\\n").replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?") + "'";
    }
}
