package org.calx.lab.chaos;

import java.net.http.HttpClient;
import java.util.Map;

/**
 * A client at a gateway that is about to be lost, or at another one, with one order far below the market.
 *
 * @param kind what it does about its order
 * @param key id of its key
 * @param orderId its order
 * @param sessionId with which it can go on elsewhere; empty without cancel on disconnect
 */
record GatewayClient(TraderSocket socket, Kind kind, String key, String orderId, String sessionId) {
    private static final String LABEL = "lost-gateway";

    /** What a client does about its order. */
    enum Kind {
        /** It wants it cancelled when it is not there, and does not come back. */
        LEAVES,

        /** It wants the same, and goes on at the other gateway at once. */
        RETURNS,

        /** It wants its order to stay, whatever happens. */
        TRUSTS,

        /** It is at the other gateway, and wants its order cancelled when it is not there. */
        ELSEWHERE;

        /** Of ten clients at the gateway one trusts, one returns, and eight leave. */
        static Kind at(int number) {
            return switch (number % 10) {
                case 0 -> TRUSTS;
                case 1 -> RETURNS;
                default -> LEAVES;
            };
        }
    }

    /** Connects, signs in and enters the order. */
    static GatewayClient enter(HttpClient http, String url, Kind kind, String key, String secret) {
        TraderSocket socket = new TraderSocket(http, url);
        socket.signIn(key, secret);
        String sessionId = "";
        if (kind != Kind.TRUSTS) {
            socket.call("private/enable_cancel_on_disconnect", Map.of());
            sessionId = socket.call("private/get_cancel_on_disconnect", Map.of())
                    .path("session_id")
                    .asString();
        }
        String instrument = socket.call("public/get_instruments", Map.of("currency", "USD", "kind", "future"))
                .at("/0/instrument_name")
                .asString();
        Map<String, Object> order =
                Map.of("instrument_name", instrument, "amount", 1, "price", 0.01, "post_only", true, "label", LABEL);
        String orderId = socket.call("private/buy", order).at("/order/order_id").asString();
        return new GatewayClient(socket, kind, key, orderId, sessionId);
    }

    /** Goes on with its order at another gateway. @return false if it is too late for that */
    boolean resume(TraderSocket elsewhere) {
        return elsewhere
                .callUnless(
                        "unknown_session",
                        "private/calx.resume_session",
                        Map.of("session_id", Long.parseLong(sessionId)))
                .isPresent();
    }
}
