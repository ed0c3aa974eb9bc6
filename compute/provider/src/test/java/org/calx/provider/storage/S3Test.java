package org.calx.provider.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers that other servers give, and SeaweedFS does not. */
class S3Test {
    @TempDir
    Path folder;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    private S3 client(HttpHandler handler) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            handler.handle(exchange);
        });
        server.setExecutor(Thread::startVirtualThread);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new S3(new S3Login(url, "us-east-1", "id", "secret", ""), new StorageRules(List.of(url), List.of()));
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void anObjectIsReadInItsBucketsRegionWithoutTheRightToList() throws Exception {
        try (S3 s3 = client(exchange -> {
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            if (!exchange.getRequestHeaders().getFirst("Authorization").contains("/eu-west-1/")) {
                answer(exchange, 301, "<Error><Code>PermanentRedirect</Code></Error>");
            } else if (!exchange.getRequestURI().getPath().equals("/bucket/words")) {
                answer(
                        exchange,
                        403,
                        "HEAD".equals(exchange.getRequestMethod()) ? "" : "<Error><Code>AccessDenied</Code></Error>");
            } else if ("HEAD".equals(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().add("Content-Length", "5");
                answer(exchange, 200, "");
            } else {
                answer(exchange, 206, "hello");
            }
        })) {
            assertThat(s3.download("s3://bucket/words", folder.resolve("words")))
                    .isTrue();
            assertThatThrownBy(() -> s3.download("s3://bucket/other", folder.resolve("other")))
                    .hasMessageContaining("AccessDenied");
        }

        assertThat(folder.resolve("words")).hasContent("hello");
        assertThat(S3Login.of(Map.of()).access().inRegion("eu-west-1").endpoint())
                .isEqualTo("https://s3.eu-west-1.amazonaws.com");
    }

    /** Lists and serves objects. Like Google's server, it unpacks those that end in .gz unless gzip is accepted. */
    private static HttpHandler bucket(Map<String, byte[]> objects) {
        return exchange -> {
            String key = exchange.getRequestURI().getPath().replaceFirst("^/bucket/?", "");
            if (key.isEmpty()) {
                StringBuilder list = new StringBuilder();
                new TreeMap<>(objects)
                        .forEach((name, content) -> list.append(
                                "<Contents><Key>" + name + "</Key><Size>" + content.length + "</Size></Contents>"));
                answer(exchange, 200, "<ListBucketResult>" + list + "</ListBucketResult>");
                return;
            }
            byte[] body = objects.get(key);
            if (key.endsWith(".gz")
                    && !"gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"))) {
                answer(
                        exchange,
                        200,
                        new String(new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes(), UTF_8));
                return;
            }
            if (key.endsWith(".gz")) {
                exchange.getResponseHeaders().add("Content-Encoding", "gzip");
            }
            String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]");
            int start = Integer.parseInt(range[1]);
            int bytes = Integer.parseInt(range[2]) + 1 - start;
            try (exchange) {
                exchange.sendResponseHeaders(206, bytes);
                exchange.getResponseBody().write(body, start, bytes);
            }
        };
    }

    @Test
    void markersAreSkippedAndObjectsArriveAsStoredAlsoAfterAnInterruption() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write("text ".repeat(100).getBytes(UTF_8));
        }
        byte[] large = new byte[17 << 20];
        new Random(1).nextBytes(large);
        byte[] none = new byte[0];
        try (S3 s3 = client(bucket(Map.of(
                "data/empty", none,
                "data/train", none,
                "data/train_$folder$", none,
                "data/train/", none,
                "data/train/a.gz", packed.toByteArray(),
                "data/train/large", large)))) {
            s3.download("s3://bucket/data", folder);
            Files.write(folder.resolve("train/large"), Arrays.copyOf(large, 12_345));
            s3.download("s3://bucket/data", folder);
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("empty", "train");
        assertThat(folder.resolve("train/a.gz")).hasBinaryContent(packed.toByteArray());
        assertThat(Arrays.mismatch(Files.readAllBytes(folder.resolve("train/large")), large))
                .isEqualTo(-1);
    }

    @Test
    void anObjectWithContentAndAFoldersNameIsNamed() throws Exception {
        try (S3 s3 = client(bucket(Map.of("data/train", new byte[1], "data/train/a", new byte[1])))) {
            assertThatThrownBy(() -> s3.download("s3://bucket/data", folder))
                    .hasMessageContaining("s3://bucket/data/train/a lies below the object train");
        }
    }

    @Test
    void tenObjectsAreFetchedAtOnce() throws Exception {
        Map<String, byte[]> objects = new TreeMap<>();
        IntStream.range(0, 10).forEach(number -> objects.put("data/" + number, new byte[] {(byte) number}));
        Phaser allAsked = new Phaser(objects.size());
        try (S3 s3 = client(exchange -> {
            if (exchange.getRequestURI().getQuery() == null) {
                allAsked.arriveAndAwaitAdvance();
            }
            bucket(objects).handle(exchange);
        })) {
            s3.download("s3://bucket/data", folder);
        }

        assertThat(folder.resolve("9")).hasBinaryContent(new byte[] {9});
    }

    @Test
    void aThrottledUploadIsRepeatedAndARejectedOneLeavesNoParts() throws Exception {
        byte[] content = new byte[17 << 20];
        try (S3 s3 = client(exchange -> answer(
                exchange,
                requests.size() == 1 ? 429 : "PUT".equals(exchange.getRequestMethod()) ? 403 : 200,
                "<UploadId>7</UploadId>"))) {
            assertThatThrownBy(() -> s3.upload("s3://bucket/big", new ByteArrayInputStream(content), content.length))
                    .hasMessageContaining("403");
        }

        assertThat(requests)
                .containsExactly(
                        "POST /bucket/big?uploads=",
                        "POST /bucket/big?uploads=",
                        "PUT /bucket/big?partNumber=1&uploadId=7",
                        "DELETE /bucket/big?uploadId=7");
    }

    @Test
    void aKeyWithAnEmptyPartIsAFileUnlessAnotherHasItsName() throws Exception {
        List<String> keys = new CopyOnWriteArrayList<>(List.of("data//a"));
        try (S3 s3 = client(exchange -> {
            if ("HEAD".equals(exchange.getRequestMethod())) {
                answer(exchange, 404, "");
            } else if ("/bucket/data//a".equals(exchange.getRequestURI().getPath())) {
                answer(exchange, 206, "hello");
            } else {
                answer(
                        exchange,
                        200,
                        keys.stream()
                                .map("<Contents><Key>%s</Key><Size>5</Size></Contents>"::formatted)
                                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>")));
            }
        })) {
            s3.download("s3://bucket/data", folder);
            assertThat(folder.resolve("a")).hasContent("hello");
            keys.add("data///a");
            assertThatThrownBy(() -> s3.download("s3://bucket/data", folder))
                    .hasMessageContaining("both be the file a");
        }
    }
}
