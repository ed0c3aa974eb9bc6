package org.calx.gateway.auth;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.calx.api.internal.env.Waits;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.Params;
import org.calx.gateway.rpc.RpcException;
import org.calx.service.method.Wire;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What gateways ask and answer each other about logins. A login and all its tokens stay at the gateway that issued the first. No other
 * caches a token, so one that has ended there has ended everywhere. Questions block. Thread-safe.
 */
@NullMarked
final class SharedLogins {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration MAX_LOGOUT_RETRY = Duration.ofDays(1);

    private final Authenticator local;

    /** One object for each login that two gateways know, while a token or connection refers to it. */
    private final Map<String, WeakReference<SignIn>> byId = new WeakHashMap<>();

    volatile Peers peers = new Peers();
    volatile Consumer<SignIn> onLogout = _ -> {};

    SharedLogins(Authenticator local) {
        this.local = local;
    }

    Identity identify(String issuer, String token) {
        return askIssuer(issuer, question("identify").put("token", token)).identity();
    }

    Authenticator.Login refresh(String issuer, Params params, String address) {
        ObjectNode question = question("refresh")
                .put("grant_type", "refresh_token")
                .put("refresh_token", params.text("refresh_token"))
                .put("scope", params.optionalText("scope").orElse(""));
        return askIssuer(issuer, question.put("address", address));
    }

    /** Without an answer it is {@code unauthorized}, so that clients sign in again: an issuer that has died has lost its tokens. */
    private Authenticator.Login askIssuer(String issuer, ObjectNode question) {
        JsonNode answer = peers.ask(issuer, question)
                .orElseThrow(() -> new RpcException(ErrorCode.UNAUTHORIZED, "issuer_unavailable"));
        throwError(answer);
        Identity identity = read(answer);
        // The issuer has found the key live, so it may be newer than this gateway's last event.
        Waits.until(() -> local.checks().isLive(identity.keyId()), Peers.TIMEOUT, POLL_NS);
        return new Authenticator.Login(local.requireRegistered(identity), answer.withObjectProperty("tokens"));
    }

    /** Ends a login at the other gateways. An issuer that may only be cut off is tried until it answers, for a day at most. */
    void logout(Identity identity) {
        ObjectNode question = question("logout").setAll(write(identity));
        identity.signIn().issuer.ifPresent(issuer -> {
            BooleanSupplier delivered = () -> peers.ask(issuer, question).isPresent();
            if (!delivered.getAsBoolean()) {
                Thread.startVirtualThread(() -> Waits.until(delivered, MAX_LOGOUT_RETRY, Peers.TIMEOUT.toNanos()));
            }
        });
        peers.askAll(question);
    }

    /** Marks a request's signature as used at all gateways that answer. @throws RpcException if one has seen it before */
    void useSignature(String keyId, String signature) {
        peers.askAll(use(keyId, signature)).forEach(SharedLogins::throwError);
    }

    /** The same for a login's signature. It does not wait, since clients sign in again just when a gateway has fallen silent. */
    void announceSignature(String keyId, String signature) {
        peers.broadcast(use(keyId, signature));
    }

    private static ObjectNode use(String keyId, String signature) {
        return question("use").put("key", keyId).put("signature", signature);
    }

    ObjectNode answer(ObjectNode question) {
        Params params = new Params(question);
        try {
            switch (params.text("ask")) {
                case "identify" -> {
                    return write(local.byToken(params.text("token")));
                }
                case "refresh" -> {
                    Authenticator.Login login = local.login(params, null, params.text("address"));
                    return write(login.identity()).set("tokens", login.answer());
                }
                case "logout" -> {
                    Identity identity = read(question);
                    local.tokens.revoke(identity);
                    onLogout.accept(identity.signIn());
                }
                case "use" ->
                    local.used.use(
                            params.text("key"),
                            params.text("signature"),
                            local.checks().nowMs());
                default -> throw new IllegalArgumentException("the question is of a later release");
            }
            return Json.object();
        } catch (RpcException e) {
            return e.toJson();
        }
    }

    private static ObjectNode question(String kind) {
        return Json.object().put("ask", kind);
    }

    private static void throwError(JsonNode answer) {
        if (answer.has("code")) {
            throw RpcException.of(new Wire.Failure(
                    answer.get("code").asInt(),
                    answer.get("message").asString(),
                    Optional.empty(),
                    answer.at("/data/reason").asString()));
        }
    }

    private ObjectNode write(Identity identity) {
        return Json.object()
                .put("key", identity.keyId())
                .put("account", identity.accountId())
                .put("scopes", identity.scopes())
                .put("expires_ms", identity.expiresMs())
                .put("login", known(identity.signIn()).id)
                .put("person", identity.signIn().personId())
                .put("in_units", identity.inUnits());
    }

    private Identity read(JsonNode json) {
        Optional<String> issuer = json.path("gateway").asStringOpt();
        return new Identity(
                json.get("key").asString(),
                json.get("account").asInt(),
                json.get("scopes").asInt(),
                json.get("expires_ms").asLong(),
                known(new SignIn(json.get("person").asInt(), json.get("login").asString(), issuer)),
                json.get("in_units").asBoolean());
    }

    private synchronized SignIn known(SignIn signIn) {
        SignIn earlier = Optional.ofNullable(byId.remove(signIn.id))
                .map(WeakReference::get)
                .orElse(signIn);
        byId.put(earlier.id, new WeakReference<>(earlier));
        return earlier;
    }
}
