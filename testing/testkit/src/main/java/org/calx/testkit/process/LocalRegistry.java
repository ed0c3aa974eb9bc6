package org.calx.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A registry on loopback with private images, made of this machine's static BusyBox and the file {@code /marker}. */
public final class LocalRegistry implements AutoCloseable {
    public static final String USER = "buyer";
    public static final String PASSWORD = "registry-password";

    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Map<String, byte[]> contents = new ConcurrentHashMap<>();

    private final AtomicInteger pulls = new AtomicInteger();
    private volatile int maxPulls = Integer.MAX_VALUE;
    private volatile boolean isPublic;

    public LocalRegistry() throws IOException {
        server.createContext("/token", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"token\": \"anonymous\"}".getBytes(UTF_8));
            }
        });
        server.createContext("/v2/", this::answer);
        server.start();
    }

    /** Acts as Docker Hub does for public images: anybody gets a token, and each GET of a manifest counts against a limit. */
    public void openToAll(int pullLimit) {
        isPublic = true;
        maxPulls = pullLimit;
    }

    /** Asks for the login again. */
    public void makePrivate() {
        isPublic = false;
    }

    /** How many manifests have been asked for by GET. */
    public int pulls() {
        return pulls.get();
    }

    /** Publishes another registry's last manifest and configuration, without the layers. */
    public String publishWithoutLayers(LocalRegistry other) {
        other.contents.entrySet().stream()
                .filter(entry -> entry.getValue()[0] == '{')
                .forEach(entry -> contents.put(entry.getKey(), entry.getValue()));
        return host() + "/train:1";
    }

    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** @return the image's reference */
    public String publish(Path folder) throws IOException {
        return publish(folder, "{\"Env\": [\"PATH=/bin\", \"FROM_IMAGE=yes\"]}", "true");
    }

    /**
     * Publishes an image in place of the last.
     *
     * @param config the image's configuration as JSON
     * @param script builds a second layer in its working folder
     * @return the image's reference
     */
    public String publish(Path folder, String config, String script) throws IOException {
        Path base = Files.createTempDirectory(folder, "layer");
        Files.copy(
                Path.of("/bin/busybox"),
                Files.createDirectory(base.resolve("bin")).resolve("busybox"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(base.resolve("marker"), "the buyer's image\n");
        byte[] lower = layer(base, "bin/busybox --install bin; chmod -R go+rX .");
        byte[] upper = layer(Files.createTempDirectory(folder, "layer"), script);
        byte[] image = """
                {"architecture": "%s", "os": "linux", "config": %s,
                 "rootfs": {"type": "layers", "diff_ids": ["%s", "%s"]}}""".formatted(
                        System.getProperty("os.arch").replace("aarch64", "arm64"), config, add(lower), add(upper))
                .getBytes(UTF_8);
        String layerType = "application/vnd.oci.image.layer.v1.tar";
        byte[] manifest = """
                {"schemaVersion": 2, "mediaType": "%s", "config": %s, "layers": [%s, %s]}""".formatted(
                        MANIFEST,
                        descriptor("application/vnd.oci.image.config.v1+json", image),
                        descriptor(layerType, lower),
                        descriptor(layerType, upper))
                .getBytes(UTF_8);
        add(manifest);
        contents.put("1", manifest);
        return host() + "/train:1";
    }

    /** That of the last image, such as {@code sha256:…}. */
    public String digest() {
        return add(contents.get("1"));
    }

    private static byte[] layer(Path folder, String script) throws IOException {
        return new ProcessBuilder("sh", "-ec", "umask 022; chmod 755 .; " + script + "\ntar --numeric-owner -cf - .")
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .getInputStream()
                .readAllBytes();
    }

    private String descriptor(String type, byte[] blob) {
        return "{\"mediaType\": \"%s\", \"digest\": \"%s\", \"size\": %d}".formatted(type, add(blob), blob.length);
    }

    private String add(byte[] blob) {
        try {
            String digest = "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(blob));
            contents.put(digest, blob);
            return digest;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body = contents.get(path.substring(path.lastIndexOf('/') + 1));
            String login = "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
            boolean isManifest = path.contains("/manifests/");
            if (!(isPublic ? "Bearer anonymous" : login)
                    .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders()
                        .set(
                                "WWW-Authenticate",
                                isPublic
                                        ? "Bearer realm=\"http://" + host() + "/token\",service=\"test\""
                                        : "Basic realm=\"test\"");
                exchange.sendResponseHeaders(401, -1);
            } else if (body == null) {
                exchange.sendResponseHeaders(404, -1);
            } else if ("HEAD".equals(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Content-Type", MANIFEST);
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
                exchange.getResponseHeaders().set("Docker-Content-Digest", add(body));
                exchange.sendResponseHeaders(200, -1);
            } else if (isManifest && pulls.incrementAndGet() > maxPulls) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.getResponseHeaders().set("Retry-After", "0");
                exchange.sendResponseHeaders(429, 0);
                exchange.getResponseBody().write("""
                    {"errors": [{"code": "TOOMANYREQUESTS", "message": "You have reached your pull rate limit."}]}""".getBytes(UTF_8));
            } else {
                exchange.getResponseHeaders().set("Content-Type", MANIFEST);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
