package org.calx.provider.engine.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.protocol.internal.Saving;
import org.calx.provider.Disk;
import org.calx.provider.Networks;
import org.calx.support.Http;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks a registry which digest a tag has. It uses HEAD, which Docker Hub does not count as a pull, and which neither Podman nor Docker offers
 * alone. It is only for names that this machine has pulled, and its answer never admits anybody to an image.
 *
 * @param login the buyer's user and password, which go only over TLS or loopback
 */
record TagLookup(ImageName name, Optional<List<String>> login) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration MAX_TIME = Duration.ofSeconds(20);

    /** A near registry answers within the agent's cycle, and a slow one does not hold it up. */
    private static final Duration MAX_BLOCKING = Duration.ofMillis(300);

    private static final int MAX_TOKEN_BYTES = 1 << 16;
    private static final String LOOPBACK = "localhost|127(\\.\\d{1,3}){3}";
    private static final String MANIFESTS =
            "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json, "
                    + "application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.docker.distribution.manifest.v2+json";
    private static final Http HTTP = Http.outbound(REQUEST_TIMEOUT, MAX_TOKEN_BYTES);

    private record Response(int statusCode, HttpHeaders headers, String body) {}

    /**
     * What the registry said.
     *
     * @param status HTTP's; 0 if there was no answer
     * @param digest empty unless it named one
     */
    record Answer(int status, String digest) {
        static final Answer NONE = new Answer(0, "");
        private static final int TOO_MANY_REQUESTS = 429;

        boolean showsOutage() {
            return status == TOO_MANY_REQUESTS || status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
        }
    }

    /** Asks once for each folder, in the background. Empty until the answer is there. */
    Optional<Answer> advance(Path folder) {
        Path asked = folder.resolve("asked.json");
        Path answer = folder.resolve("answer.json");
        long nowS = Environment.now().getEpochSecond();
        if (!Files.exists(asked)) {
            Disk.save(asked, nowS);
            CompletableFuture<Void> lookup = CompletableFuture.runAsync(
                            () -> Disk.save(answer, ask()),
                            work -> Environment.start(Thread.ofPlatform()
                                    .daemon()
                                    .name("calx-tag")
                                    .unstarted(work)))
                    .exceptionally(_ -> null);
            Waits.completeOnTimeout(lookup, null, MAX_BLOCKING.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        boolean isLate = nowS - Disk.load(asked, Long.class).orElse(0L) > MAX_TIME.toSeconds();
        return Disk.load(answer, Answer.class).or(() -> Optional.of(Answer.NONE).filter(_ -> isLate));
    }

    private Answer ask() {
        boolean isHub = ImageName.DOCKER_HUB.equals(name.registry());
        String address = "://" + (isHub ? "registry-1.docker.io" : name.registry()) + "/v2/" + name.repository()
                + "/manifests/" + name.version();
        boolean isLocal = name.registry().split(":")[0].matches(LOOPBACK);
        for (String scheme : isHub ? List.of("https") : isLocal ? List.of("http", "https") : List.of("https", "http")) {
            try {
                Answer answer = ask(URI.create(scheme + address));
                // A port for TLS answers so to plain HTTP.
                if (answer.status() != HttpURLConnection.HTTP_BAD_REQUEST) {
                    return answer;
                }
            } catch (IOException | IllegalArgumentException | JacksonException unanswered) {
                // The pull decides, with the machine's own mirrors and certificates.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return Answer.NONE;
    }

    private Answer ask(URI manifest) throws IOException, InterruptedException {
        Response response = send("HEAD", manifest, Optional.empty());
        if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String challenge = response.headers().firstValue("WWW-Authenticate").orElse("");
            response = send(
                    "HEAD",
                    manifest,
                    challenge.matches("(?i)bearer .*") ? token(manifest, challenge) : basic(manifest));
        }
        boolean isFound = response.statusCode() == HttpURLConnection.HTTP_OK;
        return new Answer(
                response.statusCode(),
                response.headers()
                        .firstValue("Docker-Content-Digest")
                        .filter(digest -> isFound && digest.matches(Saving.DIGEST))
                        .orElse(""));
    }

    private Optional<String> token(URI manifest, String challenge) throws IOException, InterruptedException {
        String realm = parameter(challenge, "realm");
        URI server = URI.create(realm + (realm.contains("?") ? "&" : "?") + "service="
                + URLEncoder.encode(parameter(challenge, "service"), UTF_8) + "&scope=repository:" + name.repository()
                + ":pull");
        // A buyer's registry must not send the agent to the provider's own servers.
        if (!manifest.getAuthority().equals(server.getAuthority()) && !isPublicHttps(server)) {
            return Optional.empty();
        }
        JsonNode body = JsonMapper.shared()
                .readTree(send("GET", server, basic(manifest).flatMap(_ -> basic(server)))
                        .body());
        return Optional.of("Bearer "
                + body.path("token").asString(body.path("access_token").asString("")));
    }

    private static boolean isPublicHttps(URI server) {
        try {
            return "https".equals(server.getScheme())
                    && Stream.of(InetAddress.getAllByName(server.getHost()))
                            .allMatch(address -> Networks.isOpen(address, List.of()));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private Optional<String> basic(URI server) {
        return login.filter(_ ->
                        "https".equals(server.getScheme()) || server.getHost().matches(LOOPBACK))
                .map(words -> Http.basic(String.join(":", words)));
    }

    private static String parameter(String challenge, String key) {
        Matcher found = Pattern.compile("\\b" + key + "=\"([^\"]*)\"").matcher(challenge);
        return found.find() ? found.group(1) : "";
    }

    private static Response send(String method, URI address, Optional<String> authorization)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header("Accept", "HEAD".equals(method) ? MANIFESTS : "application/json");
        authorization.ifPresent(value -> request.header("Authorization", value));
        AtomicReference<HttpHeaders> headers = new AtomicReference<>();
        Http.Reply reply = HTTP.send(request, headers::set);
        return new Response(reply.status(), headers.get(), reply.text());
    }
}
