package org.calx.identity.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.calx.service.Secrets;

/** The file with a new venue's one-time link. {@code calx up} writes it beside the identity service's configuration. */
public record ClaimFile(Path path) {
    /** The file's name. */
    public static final String NAME = "claim-link";

    /** Browsers send no fragment, so the token reaches no request line and no proxy's log. */
    private static final String FRAGMENT = "/#claim=";

    private static final int TOKEN_BYTES = 32;

    /** A link with a new token. */
    public static String newLink(String pageUrl) {
        return pageUrl + FRAGMENT + Secrets.randomHex(TOKEN_BYTES);
    }

    /** Whether the file's link has this token, and was written after a time in milliseconds since 1970. */
    public boolean accepts(String token, long writtenAfterMs) {
        try {
            String[] parts = Files.readString(path).strip().split(FRAGMENT);
            return parts.length == 2
                    && Files.getLastModifiedTime(path).toMillis() > writtenAfterMs
                    && MessageDigest.isEqual(
                            parts[1].getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            return false;
        }
    }

    /** Ends the link for good. */
    public void delete() {
        path.toFile().delete();
    }
}
