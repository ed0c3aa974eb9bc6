package org.calx.gateway.auth;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.annotation.Internal;
import org.calx.api.client.SigningKey;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.Params;
import org.calx.gateway.rpc.RpcException;
import org.calx.model.PublicKey;
import org.calx.view.ApiKeys;
import org.calx.view.SenderView;
import org.calx.view.Senders;
import tools.jackson.databind.node.ObjectNode;

/** Finds out who calls: by key and secret, by signature, or by token. */
public final class Authenticator {
    /** Most that a signature's timestamp may differ from the gateway's clock. */
    public static final long MAX_CLOCK_DIFFERENCE_MS = 60_000;

    private static final String SIGNED_SCHEME = "deri-hmac-sha256 ";
    private static final String BASIC_SCHEME = "Basic ";
    private static final String BEARER_SCHEME = "Bearer ";
    private static final int MAX_NONCE = 64;

    /** Never the beginning of a command: what is signed to read cannot be taken for an order. */
    private static final String OPERATOR_TEXT = "calx operator reads\n";

    private final KeyChecks checks;
    private final InstantSource clock;
    private final long tokenLifetimeMs;
    final SharedLogins shared = new SharedLogins(this);
    final Tokens tokens;
    final UsedSignatures used = new UsedSignatures();

    public Authenticator(ApiKeys keys, KeyStore store, InstantSource clock, long tokenLifetimeMs) {
        checks = new KeyChecks(keys, store, clock);
        this.clock = clock;
        this.tokenLifetimeMs = tokenLifetimeMs;
        tokens = new Tokens(clock, shared);
    }

    /** The checks that other protocols share. */
    public KeyChecks checks() {
        return checks;
    }

    /** {@code public/auth}: signs in and answers with tokens. */
    public Login login(Params params) {
        return login(params, null);
    }

    /**
     * The same from a connection.
     *
     * @param present who the connection is signed in as already, null for nobody: with the same key that signing in goes on
     */
    public Login login(Params params, Identity present) {
        return login(params, present, "");
    }

    /** The same from a client's IP address, which a key with an allow-list needs. */
    public Login login(Params params, Identity present, String address) {
        String grantType = params.text("grant_type");
        Scope scope = Scope.parse(params.optionalText("scope").orElse(""));
        long lifetimeMs = scope.shorten(tokenLifetimeMs);
        Identity identity;
        switch (grantType) {
            case "client_credentials" ->
                identity = byPassword(params.text("client_id"), params.text("client_secret"))
                        .continuing(present);
            case "client_signature" -> identity = bySignature(params).continuing(present);
            case "refresh_token" -> {
                Optional<String> issuer = shared.peers.issuerOf(params.text("refresh_token"));
                if (issuer.isPresent()) {
                    return shared.refresh(issuer.get(), params, address);
                }
                Tokens.Refresh held = tokens.redeem(params.text("refresh_token"));
                identity = requireRegistered(held.identity());
                lifetimeMs = scope.shorten(held.lifetimeMs());
            }
            default ->
                throw RpcException.invalid(
                        "grant_type", "must be client_credentials, client_signature or refresh_token");
        }
        checks.requireUsable(identity, address);
        Tokens.Grant grant = tokens.issue(identity.withScopes(scope.narrow(identity.scopes())), lifetimeMs);
        ObjectNode json = Json.object()
                .put("access_token", grant.accessToken())
                .put("refresh_token", grant.refreshToken())
                .put("token_type", "bearer")
                .put("expires_in", grant.expiresInSeconds())
                .put("scope", grant.identity().scopeText());
        return new Login(grant.identity(), json);
    }

    private Identity bySignature(Params params) {
        String timestamp = params.text("timestamp");
        String nonce = params.optionalText("nonce").orElse("");
        String data = params.optionalText("data").orElse("");
        String text = timestamp + "\n" + nonce + "\n" + data;
        Identity identity = signed(params.text("client_id"), timestamp, nonce, text, params.text("signature"));
        shared.announceSignature(identity.keyId(), params.text("signature"));
        return identity;
    }

    /**
     * Who sends an HTTP request with this {@code Authorization} header.
     *
     * @param method such as {@code GET}
     * @param uri path and query as sent
     * @param body body as sent
     */
    public Identity byHeader(String header, String method, String uri, String body) {
        if (isOf(BEARER_SCHEME, header)) {
            return byToken(header.substring(BEARER_SCHEME.length()).trim());
        }
        if (isOf(BASIC_SCHEME, header)) {
            return byBasic(header.substring(BASIC_SCHEME.length()).trim());
        }
        if (isOf(SIGNED_SCHEME, header)) {
            Map<String, String> fields = fields(header.substring(SIGNED_SCHEME.length()));
            String nonce = fields.getOrDefault("nonce", "");
            String timestamp = fields.getOrDefault("ts", "");
            String text = timestamp + "\n" + nonce + "\n" + method + "\n" + uri + "\n" + body + "\n";
            String signature = fields.getOrDefault("sig", "");
            Identity identity = signed(fields.getOrDefault("id", ""), timestamp, nonce, text, signature);
            // A balancer sends a repeated request to any gateway, and it may be an order.
            shared.useSignature(identity.keyId(), signature);
            return identity;
        }
        throw new RpcException(ErrorCode.INVALID_CREDENTIALS, "the scheme must be Bearer, Basic or deri-hmac-sha256");
    }

    /** Whether a header is of a scheme, whose name may be in any case of letters. */
    private static boolean isOf(String scheme, String header) {
        return header.regionMatches(true, 0, scheme, 0, scheme.length());
    }

    private static Map<String, String> fields(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text.split(",")) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        field.substring(0, equals).trim(),
                        field.substring(equals + 1).trim());
            }
        }
        return fields;
    }

    private Identity byBasic(String encoded) {
        String[] parts;
        try {
            parts = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException e) {
            throw new RpcException(ErrorCode.INVALID_CREDENTIALS, "the Basic header is not Base64");
        }
        return byPassword(parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** Checks the key that a client id names, and applies the id's option. */
    private Identity ofClient(String clientId, Function<String, Identity> check) {
        if (!clientId.endsWith(Identity.UNITS_SUFFIX) || checks.isLive(clientId)) {
            return check.apply(clientId);
        }
        return check.apply(clientId.substring(0, clientId.length() - Identity.UNITS_SUFFIX.length()))
                .withUnits();
    }

    private Identity byPassword(String clientId, String secret) {
        return ofClient(clientId, keyId -> checks.byPassword(keyId, secret));
    }

    /** Whom an access token stands for. It blocks if the token {@linkplain #isForeign is foreign}. */
    public Identity byToken(String token) {
        return shared.peers
                .issuerOf(token)
                .map(issuer -> shared.identify(issuer, token))
                .orElseGet(() -> requireRegistered(tokens.identify(token)));
    }

    /** Whether another gateway of the venue has issued a token. Never blocks. */
    @Internal
    public boolean isForeign(String token) {
        return shared.peers.issuerOf(token).isPresent();
    }

    /** Reports each login that is logged out at another gateway. */
    @Internal
    public void onLogoutElsewhere(Consumer<SignIn> listener) {
        shared.onLogout = listener;
    }

    /** Checks that an identity's token is still good. */
    public void requireAlive(Identity identity) {
        tokens.requireAlive(identity);
    }

    /** Checks that an identity's key has not been revoked or expired since it signed in. @throws RpcException {@link ErrorCode#UNAUTHORIZED} */
    public Identity requireRegistered(Identity identity) {
        checks.requireLive(identity.keyId());
        return identity;
    }

    /** Ends the signing in that an identity comes from, with all its tokens. It waits for the other gateways. */
    public void logout(Identity identity) {
        tokens.revoke(identity);
        shared.logout(identity);
    }

    private Identity signed(String clientId, String timestamp, String nonce, String text, String signature) {
        if (nonce.length() > MAX_NONCE) {
            throw KeyChecks.wrong();
        }
        Identity identity = ofClient(clientId, keyId -> checks.bySignature(keyId, text, signature));
        used.use(identity.keyId(), signature.toLowerCase(Locale.ROOT), requirePresent(timestamp));
        return identity;
    }

    /**
     * Who runs the venue and proves it by his own Ed25519 key, which the exchange knows, so that he may read.
     *
     * @param params {@code public_key}, {@code timestamp}, {@code nonce}, and {@code signature} over the text that the API's page names
     */
    public SenderView operator(Params params, Senders senders) {
        return operator(params, senders, OPERATOR_TEXT);
    }

    /**
     * The same for another purpose than reading.
     *
     * @param purpose what the signed text has before the timestamp
     */
    public SenderView operator(Params params, Senders senders, String purpose) {
        byte[] key = params.bytes("public_key", PublicKey.BYTES);
        byte[] signature = params.bytes("signature", SigningKey.SIGNATURE_BYTES);
        String timestamp = params.text("timestamp");
        String text = purpose + timestamp + "\n" + params.text("nonce");
        SenderView sender = senders.all().stream()
                .filter(known -> known.hasKey() && Arrays.equals(known.key().bytes(), key))
                .findFirst()
                .orElseThrow(KeyChecks::wrong);
        if (!SigningKey.isSignature(sender.key(), text.getBytes(StandardCharsets.UTF_8), signature)) {
            throw KeyChecks.wrong();
        }
        String signer = "operator " + sender.senderId();
        String hex = HexFormat.of().formatHex(signature);
        used.use(signer, hex, requirePresent(timestamp));
        shared.announceSignature(signer, hex);
        return sender;
    }

    /** Refuses a timestamp that is not of these minutes. @return the gateway's clock */
    private long requirePresent(String timestamp) {
        long sentMs;
        try {
            sentMs = Long.parseLong(timestamp);
        } catch (NumberFormatException e) {
            throw RpcException.invalid("timestamp", "must be milliseconds since 1970-01-01");
        }
        long now = clock.millis();
        if (sentMs < now - MAX_CLOCK_DIFFERENCE_MS || sentMs > now + MAX_CLOCK_DIFFERENCE_MS) {
            throw new RpcException(
                    ErrorCode.INVALID_CREDENTIALS, "the timestamp is more than 60 s from the gateway's clock");
        }
        return now;
    }

    /** Who has signed in, and the answer. */
    public record Login(Identity identity, ObjectNode answer) {

        /** The token that was given out. */
        public String accessToken() {
            return answer.get("access_token").stringValue();
        }
    }
}
