package org.calx.service.method;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.api.internal.hash.Hashes;

/**
 * Lets one caller use some methods of a service, and act for no account. Its text is {@code CALLER:METHOD:MAC}, where the MAC is the hex
 * HMAC-SHA256 of {@code CALLER:METHOD} under the service's own token. So the service needs no list of its callers.
 *
 * @param method one full name, or several joined by {@link #SEPARATOR}
 */
@Internal
public record MethodToken(String caller, String method) {
    /** Stands between the methods of one token. */
    public static final String SEPARATOR = ",";

    /** The grant in a token's text; empty unless it was signed with this service's token. */
    public static Optional<MethodToken> verify(String text, String serviceToken) {
        String[] parts = text.split(":", 3);
        return parts.length < 3
                ? Optional.empty()
                : Optional.of(new MethodToken(parts[0], parts[1]))
                        .filter(token -> MessageDigest.isEqual(bytes(token.sign(serviceToken)), bytes(text)));
    }

    /** Whether it opens the method of this full name. */
    public boolean allows(String name) {
        return Arrays.asList(method.split(SEPARATOR)).contains(name);
    }

    /** The token's text. */
    public String sign(String serviceToken) {
        String grant = caller + ":" + method;
        return grant + ":" + Hashes.hmacHex(serviceToken, grant);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
