package org.calx.gateway.web;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Reads whose secret a header {@code Authorization} says that it has, without checking it. */
final class KeyNames {
    private static final String BASIC = "basic ";
    private static final String ID = "id=";

    private KeyNames() {}

    /** Id of the key, or else the header, so that a lost token locks out no other; empty for a malformed Basic header. */
    static String of(String header) {
        if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            try {
                byte[] decoded = Base64.getDecoder()
                        .decode(header.substring(BASIC.length()).trim());
                return new String(decoded, StandardCharsets.UTF_8).split(":", 2)[0];
            } catch (IllegalArgumentException e) {
                return "";
            }
        }
        int id = header.indexOf(ID);
        return id < 0
                ? header
                : header.substring(id + ID.length()).split(",", 2)[0].trim();
    }
}
