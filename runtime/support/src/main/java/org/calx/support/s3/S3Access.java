package org.calx.support.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.api.internal.hash.Hashes;

/**
 * An S3 server and the keys for it.
 *
 * @param endpoint a URL without a path
 * @param keyId empty for anonymous requests
 * @param token of a session; empty without one
 */
public record S3Access(
        String endpoint, String region, String keyId, String secret, String token, S3Addressing addressing) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DATE_CHARS = 8;

    /**
     * Reads the variables of AWS's own tools, and {@link S3Addressing#VARIABLE}.
     *
     * @throws IllegalArgumentException for an unknown addressing style
     */
    public static S3Access of(Map<String, String> env) {
        String region = env.getOrDefault("AWS_REGION", env.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
        return new S3Access(
                env.getOrDefault("AWS_ENDPOINT_URL_S3", env.getOrDefault("AWS_ENDPOINT_URL", amazon(region))),
                region,
                env.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                env.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
                env.getOrDefault("AWS_SESSION_TOKEN", ""),
                S3Addressing.parse(env.get(S3Addressing.VARIABLE)));
    }

    private static String amazon(String region) {
        return "https://s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
    }

    /** For a bucket in another region, which at Amazon has another server. */
    public S3Access inRegion(String other) {
        return new S3Access(
                endpoint.equals(amazon(region)) ? amazon(other) : endpoint, other, keyId, secret, token, addressing);
    }

    /** The same with another addressing style. */
    public S3Access with(S3Addressing other) {
        return new S3Access(endpoint, region, keyId, secret, token, other);
    }

    /**
     * The headers of AWS's Signature Version 4; none for anonymous requests.
     *
     * @param uri with its query sorted
     * @param payload its SHA-256, or {@code UNSIGNED-PAYLOAD}
     */
    public Map<String, String> sign(String verb, URI uri, String payload, Instant now) {
        return sign(verb, uri, payload, Map.of(), now);
    }

    /** The same with further headers, whose names are in lower case. They are returned for anonymous requests too. */
    Map<String, String> sign(String verb, URI uri, String payload, Map<String, String> further, Instant now) {
        if (keyId.isEmpty()) {
            return further;
        }
        String time = TIME.format(now);
        Map<String, String> headers = new TreeMap<>(
                Map.of("host", uri.getRawAuthority(), "x-amz-content-sha256", payload, "x-amz-date", time));
        headers.putAll(further);
        if (!token.isEmpty()) {
            headers.put("x-amz-security-token", token);
        }
        String names = String.join(";", headers.keySet());
        String request = String.join(
                "\n",
                verb,
                uri.getRawPath(),
                Objects.requireNonNullElse(uri.getRawQuery(), ""),
                headers.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining()),
                names,
                payload);
        List<String> scope = List.of(time.substring(0, DATE_CHARS), region, "s3", "aws4_request");
        byte[] key = ("AWS4" + secret).getBytes(UTF_8);
        for (String part : scope) {
            key = Hashes.hmac(key, part);
        }
        byte[] signature = Hashes.hmac(
                key, String.join("\n", "AWS4-HMAC-SHA256", time, String.join("/", scope), Hashes.sha256Hex(request)));
        headers.remove("host");
        headers.put(
                "authorization",
                "AWS4-HMAC-SHA256 Credential=" + keyId + "/" + String.join("/", scope) + ",SignedHeaders=" + names
                        + ",Signature=" + HexFormat.of().formatHex(signature));
        return headers;
    }

    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** The value of {@code Content-MD5}. */
    static String md5(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no MD5", e);
        }
    }

    @Override
    public String toString() {
        return endpoint;
    }
}
