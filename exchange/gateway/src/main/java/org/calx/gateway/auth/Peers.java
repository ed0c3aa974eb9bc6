package org.calx.gateway.auth;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.api.internal.env.Waits;
import org.calx.gateway.json.Json;
import org.calx.service.Secrets;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The venue's other gateways, which are asked at their configured admin endpoints. Tokens, questions and answers are signed with a secret
 * from the master key, so nobody else can cause a question or answer one. Thread-safe.
 */
@Internal
@NullMarked
public final class Peers {
    /** Where a gateway's admin endpoint serves {@link #answer}. */
    public static final String PATH = "/logins";

    /** How long a question waits for its turn, and then for its answer. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Open questions to one gateway. Its admin endpoint accepts no more new connections at once. */
    private static final int MAX_OPEN = 16;

    private static final int NONCE_BYTES = 16;
    private static final String TOKEN = "token";
    private static final String QUESTION = "question";

    private final String name;
    private final String secret;
    private final List<Peer> all;
    private final Map<String, Peer> byName = new ConcurrentHashMap<>();
    private volatile Function<ObjectNode, ObjectNode> answers = _ -> Json.object();

    /**
     * @param senderId this gateway's
     * @param post posts a path to one of the endpoints, and gives the answer's body if one comes
     */
    public Peers(
            int senderId, MasterKey master, List<String> endpoints, BiFunction<String, String, Optional<String>> post) {
        name = Integer.toString(senderId);
        secret = master.derive(0, "calx gateway peers").orElseThrow();
        all = endpoints.stream()
                .map(endpoint -> new Peer(path -> post.apply(endpoint, path)))
                .toList();
    }

    /** For a gateway that has none. */
    Peers() {
        name = "0";
        secret = Secrets.randomHex(NONCE_BYTES);
        all = List.of();
    }

    /** Shares an authenticator's logins with the other gateways. Called before it issues a token. */
    public void share(Authenticator authenticator) {
        authenticator.shared.peers = this;
        answers = authenticator.shared::answer;
    }

    /** A token that names this gateway as its issuer. */
    String token(String random) {
        return sign(TOKEN, name + "." + random);
    }

    /** The other gateway that has issued a token; empty for this gateway's tokens, and for made-up ones. Never blocks. */
    Optional<String> issuerOf(String token) {
        return token.startsWith(name + ".")
                ? Optional.empty()
                : verify(TOKEN, token).map(text -> text.substring(0, text.indexOf('.')));
    }

    /** One gateway's answer; empty if it gives none. The others are tried too, since only an answer shows who is at an endpoint. */
    Optional<JsonNode> ask(String gateway, ObjectNode question) {
        ObjectNode addressed = question.deepCopy().put("to", gateway);
        return Stream.concat(Stream.ofNullable(byName.get(gateway)), all.stream())
                .distinct()
                .flatMap(peer -> peer.ask(addressed).stream())
                .filter(answer -> gateway.equals(answer.get("gateway").asString()))
                .findFirst();
    }

    /** Sends a question to all, and waits for none. */
    void broadcast(ObjectNode question) {
        all.forEach(peer -> Thread.startVirtualThread(() -> peer.ask(question)));
    }

    /** Asks all at once. A gateway that has missed its last question is not waited for, so that it delays nobody while it is down. */
    List<JsonNode> askAll(ObjectNode question) {
        var pending = all.stream()
                .map(peer -> {
                    var answer = CompletableFuture.supplyAsync(() -> peer.ask(question), Thread::startVirtualThread);
                    return peer.isSilent ? CompletableFuture.completedFuture(Optional.<JsonNode>empty()) : answer;
                })
                .toList();
        return pending.stream().flatMap(answer -> Waits.result(answer).stream()).toList();
    }

    /** Answers another gateway. @throws IllegalArgumentException if the question is not from one */
    public Map<String, Object> answer(Map<String, String> query) {
        String signed = query.getOrDefault(QUESTION, "");
        JsonNode question = decode(QUESTION, signed)
                .orElseThrow(() -> new IllegalArgumentException("the question is not signed with the master key"));
        ObjectNode answer =
                name.equals(question.path("to").asString(name)) ? answers.apply(question.asObject()) : Json.object();
        return Map.of("answer", encode(signed, answer.put("gateway", name)));
    }

    private String encode(String purpose, JsonNode message) {
        byte[] bytes = Json.write(message).getBytes(StandardCharsets.UTF_8);
        return sign(purpose, Base64.getUrlEncoder().encodeToString(bytes));
    }

    private Optional<JsonNode> decode(String purpose, String signed) {
        return verify(purpose, signed)
                .map(text -> Json.parse(new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8)));
    }

    private String sign(String purpose, String text) {
        return text + "." + Signatures.sign(secret, purpose + "\n" + text);
    }

    private Optional<String> verify(String purpose, String signed) {
        String text = signed.substring(0, Math.max(0, signed.lastIndexOf('.')));
        return Optional.of(text).filter(_ -> Signatures.same(sign(purpose, text), signed));
    }

    private final class Peer {
        private final Function<String, Optional<String>> endpoint;
        private final Semaphore turns = new Semaphore(MAX_OPEN, true);
        private volatile boolean isSilent;

        Peer(Function<String, Optional<String>> endpoint) {
            this.endpoint = endpoint;
        }

        Optional<JsonNode> ask(ObjectNode question) {
            try {
                if (Waits.tryAcquire(turns, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    try {
                        return send(question);
                    } finally {
                        turns.release();
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return Optional.empty();
        }

        /** The answer's signature covers the question and its nonce, so that an old answer cannot be repeated. */
        private Optional<JsonNode> send(ObjectNode question) {
            String signed = encode(QUESTION, question.deepCopy().put("nonce", Secrets.randomHex(NONCE_BYTES)));
            Optional<JsonNode> answer = endpoint.apply(PATH + "?" + QUESTION + "=" + signed)
                    .filter(body -> body.startsWith("{"))
                    .flatMap(body ->
                            decode(signed, Json.parse(body).path("answer").asString("")));
            isSilent = answer.isEmpty() && !Thread.currentThread().isInterrupted();
            answer.ifPresent(known -> byName.put(known.get("gateway").asString(), this));
            return answer;
        }
    }
}
