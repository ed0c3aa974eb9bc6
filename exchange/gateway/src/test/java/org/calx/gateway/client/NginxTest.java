package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.report.Ports;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nginx blocks of the manual, with only the gateway's address replaced, in front of the built page. */
@Tag("long")
class NginxTest {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final Path PAGE = Path.of("../../ui/dist").toAbsolutePath().normalize();
    private static final int PIECE_BYTES = 8 << 20;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"0, ''", "1, /calx"})
    void passesThePageItsWebSocketTheApiAndAPieceOfAFile(int block, String path) throws Exception {
        assumeTrue(Files.isExecutable(NGINX), "nginx is not installed");
        assumeTrue(Files.exists(PAGE.resolve("index.html")), "the page is not built");
        try (GatewayVenue venue = ProxiedVenue.open(config -> config.withTerminal(PAGE));
                HttpClient http = HttpClient.newHttpClient()) {
            int port = Ports.next();
            String proxy = "http://127.0.0.1:" + port;
            Process nginx = start(block, port, venue);
            try {
                Poll.until("nginx listens", () -> !nginx.isAlive() || listens(port));
                assertThat(nginx.isAlive())
                        .as(Files.readString(folder.resolve("log")))
                        .isTrue();

                URI page = URI.create(proxy + path + "/");
                assertThat(matches("(?:src|href)=\"([^\"]+)\"", get(http, page).body()))
                        .isNotEmpty()
                        .allSatisfy(
                                link -> assertThat(get(http, page.resolve(link)).statusCode())
                                        .isEqualTo(200));
                signIn(proxy + path);
                assertThat(get(http, URI.create(proxy + "/api/v2/public/test")).body())
                        .contains("\"result\"");
                assertThat(announcePiece(port)).contains(" 100 ");
                ProxiedVenue.assertSeesClients(proxy);
            } finally {
                nginx.destroyForcibly().waitFor();
            }
        }
    }

    private static void signIn(String url) {
        try (TestClient client = new TestClient(url)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET).result("private/cancel_all", "{}");
        }
    }

    private Process start(int block, int port, GatewayVenue venue) throws IOException {
        String manual = Files.readString(Path.of("../../docs/operating/https.md"));
        List<String> blocks = matches("(?s)```nginx\n(.*?)```", manual);
        assertThat(blocks).as("each block needs a case").hasSize(2);
        String text = blocks.get(block).replace("http://10.0.0.9:8080", venue.url());
        String scratch = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path " + kind + ";")
                .collect(Collectors.joining(" "));
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
                http { access_log off; %s server { listen 127.0.0.1:%d;
                %s} }
                """.formatted(scratch, port, text));
        return new ProcessBuilder(NGINX.toString(), "-p", folder.toString(), "-e", "stderr", "-c", "nginx.conf")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** The status line with which nginx accepts or rejects a body of that size. */
    private static String announcePiece(int port) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            String head =
                    "PUT /data/grid/piece HTTP/1.1\r\nHost: venue\r\nExpect: 100-continue\r\nContent-Length: %d\r\n\r\n";
            socket.getOutputStream().write(head.formatted(PIECE_BYTES).getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes("HTTP/1.1 100 ".length()), StandardCharsets.US_ASCII);
        }
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static HttpResponse<String> get(HttpClient http, URI url) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static boolean listens(int port) {
        try (Socket _ = new Socket("127.0.0.1", port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
