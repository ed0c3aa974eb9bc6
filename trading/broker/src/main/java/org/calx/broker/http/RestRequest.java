package org.calx.broker.http;

import java.net.HttpURLConnection;
import java.net.SocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.calx.broker.internal.office.OfficeStore;
import tools.jackson.databind.node.ObjectNode;

/** A request under {@code /api}, whichever server has received it. Its path is still encoded. */
record RestRequest(
        SocketAddress peer, String credentials, String verb, String rawPath, Map<String, String> query, String body) {
    static final String API = "/api/";

    private static final String ORDERS = "orders/";
    private static final String BANK_STATEMENTS = API + "bank-statements";
    private static final String BEARER = "Bearer ";
    private static final String JSON = "application/json";

    record Reply(int status, String type, String text) {}

    Reply answer(Methods methods) {
        if (body.length() > HttpApi.MAX_REQUEST_BYTES && !BANK_STATEMENTS.equals(rawPath)) {
            return new Reply(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, "text/plain", "the request is too large");
        }
        Object result;
        try {
            result = call(methods);
        } catch (RuntimeException e) {
            Failure.Reported failure = Failure.of(e);
            return new Reply(failure.status(), JSON, Json.write(Map.of("error", failure.error())));
        }
        if (result instanceof OfficeStore.Proposal) {
            return new Reply(HttpURLConnection.HTTP_ACCEPTED, JSON, Json.write(result));
        }
        return result instanceof Methods.Document(String type, String text)
                ? new Reply(HttpURLConnection.HTTP_OK, type + "; charset=utf-8", text)
                : new Reply(HttpURLConnection.HTTP_OK, JSON, Json.write(result));
    }

    private Object call(Methods methods) {
        int colon = credentials.indexOf(':');
        if (colon < 0 || !credentials.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw new Methods.Denied(false);
        }
        Methods.User user =
                methods.signIn(peer, credentials.substring(BEARER.length(), colon), credentials.substring(colon + 1));
        ObjectNode fields = Json.read(body);
        query.forEach(fields::put);
        String path = rawPath.startsWith(API) ? rawPath.substring(API.length()) : rawPath;
        if (path.startsWith(ORDERS)) {
            fields.put("client_order_id", decode(path.substring(ORDERS.length())));
            path = ORDERS + "*";
        }
        String route = verb + " " + path;
        return methods.call(
                methods.at(route).orElseThrow(() -> Arguments.invalid("there is no method " + route)),
                user,
                new Arguments(fields));
    }

    private static String decode(String segment) {
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw Arguments.invalid("the path has a wrong escape");
        }
    }
}
