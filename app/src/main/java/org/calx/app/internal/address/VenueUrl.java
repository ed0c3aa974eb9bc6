package org.calx.app.internal.address;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A venue's address as a person types it, or copies it from a browser. */
public final class VenueUrl {
    private VenueUrl() {}

    /**
     * Assumes {@code https://} where no scheme is given, and drops the page's part after {@code #}. It does not validate.
     *
     * @param typed one gateway, or several with commas between them
     */
    public static String of(String typed) {
        return Stream.of(typed.strip().replaceFirst("/*(#.*)?$", "").split(",", -1))
                .map(gateway -> gateway.isEmpty() || gateway.contains(":/") ? gateway : "https://" + gateway)
                .collect(Collectors.joining(","));
    }
}
