package org.calx.gateway.web;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Reads whose secret a header {@code Authorization} says that it has, without looking at the secret. */
final class KeyNames {
    private static final String BASIC = "basic ";
    private static final String ID = "id=";

    private KeyNames() {}

    /** Id of the key; empty where the header names none, or is not understood. */
    static String of(String header) {
        if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            try {
                byte[] decoded = Base64.getDecoder()
                        .decode(header.substring(BASIC.length()).trim());
                return upTo(':', new String(decoded, StandardCharsets.UTF_8));
            } catch (IllegalArgumentException e) {
                return "";
            }
        }
        int id = header.indexOf(ID);
        return id < 0 ? "" : upTo(',', header.substring(id + ID.length())).trim();
    }

    private static String upTo(char end, String text) {
        int index = text.indexOf(end);
        return index < 0 ? text : text.substring(0, index);
    }
}
