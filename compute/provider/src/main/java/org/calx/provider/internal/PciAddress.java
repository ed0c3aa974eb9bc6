package org.calx.provider.internal;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The agent names a GPU by its PCI address in the kernel log's form, such as {@code 0000:9b:00}. That works while the driver does not. */
public final class PciAddress {
    private static final Pattern ADDRESS = Pattern.compile("\\p{XDigit}{4}:\\p{XDigit}{2}:\\p{XDigit}{2}");

    private PciAddress() {}

    /** The first address in a text, which may be null. */
    public static Optional<String> find(String text) {
        return ADDRESS.matcher(String.valueOf(text).toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .findFirst();
    }
}
