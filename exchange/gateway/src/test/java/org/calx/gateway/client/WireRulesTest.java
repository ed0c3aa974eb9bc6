package org.calx.gateway.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a WebSocket opens and closes by RFC 6455, and how a request's length is read by RFC 9110. */
class WireRulesTest {
    private static GatewayVenue venue;

    @BeforeAll
    static void open() {
        venue = new GatewayVenue();
    }

    @AfterAll
    static void close() {
        venue.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"websocket", "WebSocket", "WEBSOCKET"})
    void aPageOfAnotherOriginGetsAWebSocketInAnySpelling(String protocol) throws IOException {
        String request = """
                GET /ws/api/v2 HTTP/1.1
                Host: localhost
                Origin: https://venue.example
                Upgrade: %s
                Connection: Upgrade
                Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==
                Sec-WebSocket-Version: 13

                """;
        assertThat(statusOf(request.formatted(protocol))).startsWith("HTTP/1.1 101");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 999, 1004, 1005, 1006, 1015, 2999, 5000, 65_535})
    void aForbiddenCloseCodeIsAProtocolError(int code) throws IOException {
        assertThat(answerToClose("%04x".formatted(code))).isEqualTo("1002");
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 1003, 1007, 1014, 3000, 4999})
    void anAllowedCloseCodeEndsNormally(int code) throws IOException {
        assertThat(answerToClose("%04x".formatted(code))).isEqualTo("1000");
    }

    @ParameterizedTest
    @CsvSource({"'', 1000", "03, 1002", "03e86f6b, 1000", "03e8ff, 1007"})
    void aCloseFrameIsEmptyOrHasACodeAndText(String payloadHex, String answer) throws IOException {
        assertThat(answerToClose(payloadHex)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "+0, 400", "'0, 1', 400"})
    void aContentLengthIsOnlyDigits(String length, int status) throws IOException {
        String request = "GET /api/v2/public/test HTTP/1.1\nHost: localhost\nContent-Length: " + length + "\n\n";
        assertThat(statusOf(request)).startsWith("HTTP/1.1 " + status);
    }

    private static String answerToClose(String payloadHex) throws IOException {
        try (RawClient client = new RawClient(venue)) {
            client.sendClose(HexFormat.of().parseHex(payloadHex));
            return client.read();
        }
    }

    private static String statusOf(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), venue.gateway.port())) {
            socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
        }
    }
}
