package org.calx.maker.page;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.maker.Parameters;
import tools.jackson.databind.json.JsonMapper;

/**
 * The door of a maker's trader, by HTTP: the page's files for anybody, {@code /api/desk} and {@code /api/parameters} for who has the token. The
 * token is a header, never a cookie, so no other site can use it. Browsers let pages of the origins that it is given, and no others, send it.
 */
public final class TraderPage implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int BACKLOG = 16;
    private static final int MOST_BODY_BYTES = 16_384;
    private static final String ENTRY = "maker.html";
    private static final String NOT_BUILT = "the web page is not built; run ./calx build";
    private static final Pattern FILE = Pattern.compile("/((?:assets/)?[\\w-]+\\.(html|js|css|svg|woff2))");
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "js",
            "text/javascript",
            "css",
            "text/css",
            "svg",
            "image/svg+xml",
            "woff2",
            "font/woff2");

    private record Reply(int status, String type, byte[] body) {
        static Reply text(int status, String text) {
            return new Reply(status, "text/plain; charset=utf-8", (text + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private final String host;
    private final String token;
    private final Set<String> origins;
    private final Path files;
    private final Map<String, TraderDesk> desks;

    private TraderPage(
            HttpServer server,
            String host,
            String token,
            Set<String> origins,
            Path files,
            Map<String, TraderDesk> desks) {
        this.server = server;
        this.host = host;
        this.token = token;
        this.origins = Set.copyOf(origins);
        this.files = files;
        this.desks = desks;
    }

    /** Starts to answer its own page alone. @throws IOException if it cannot listen there */
    public static TraderPage start(String host, int port, String token, Path webPage, Map<String, TraderDesk> desks)
            throws IOException {
        return start(host, port, token, Set.of(), webPage, desks);
    }

    /**
     * Starts to answer.
     *
     * @param port 0 for any
     * @param token the secret that it asks for
     * @param origins of the exchanges' web pages that may show it, such as {@code https://calx.example}
     * @param webPage folder of the built web page, of which this one is a part
     * @param desks by the names of their venues; one alone has an empty name
     * @throws IOException if it cannot listen there
     */
    public static TraderPage start(
            String host, int port, String token, Set<String> origins, Path webPage, Map<String, TraderDesk> desks)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, port), BACKLOG);
        TraderPage page = new TraderPage(server, host, token, origins, webPage.resolve("maker"), desks);
        server.setExecutor(page.threads);
        server.createContext("/", page::answer);
        server.start();
        return page;
    }

    /** Where it answers. */
    public String url() {
        return "http://" + host + ":" + server.getAddress().getPort();
    }

    /** A link that opens it with the token, which browsers send to no server from there. */
    public String link() {
        return url() + "/#token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
    }

    /** A line for people that says where it is, without the token. */
    public String banner() {
        return "page " + url() + (Files.isRegularFile(files.resolve(ENTRY)) ? "" : ", but " + NOT_BUILT);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
            exchange.getResponseHeaders().set("Content-Type", reply.type());
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders()
                    .set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; frame-ancestors 'none'");
            exchange.sendResponseHeaders(reply.status(), reply.body().length);
            exchange.getResponseBody().write(reply.body());
        }
    }

    private Reply reply(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean isChange = "/api/parameters".equals(path);
        String method = isChange ? "POST" : "GET";
        boolean isApi = isChange || "/api/desk".equals(path);
        if (isApi && allowOrigin(exchange) && "OPTIONS".equals(exchange.getRequestMethod())) {
            return Reply.text(200, "this origin may ask");
        }
        if (!method.equals(exchange.getRequestMethod())) {
            return Reply.text(405, path + " takes " + method);
        }
        if (!isApi) {
            return file("/".equals(path) ? "/" + ENTRY : path);
        }
        String given = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (!MessageDigest.isEqual(
                given.getBytes(StandardCharsets.UTF_8), ("Bearer " + token).getBytes(StandardCharsets.UTF_8))) {
            return Reply.text(401, "the header Authorization must be Bearer and the page.token of the maker's file");
        }
        return isChange ? change(exchange) : desks();
    }

    /** Tells a browser that the page which asks may send the token and read the answer (CORS), if its origin is one of those given. */
    private boolean allowOrigin(HttpExchange exchange) {
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        if (origin == null || !origins.contains(origin)) {
            return false;
        }
        Headers headers = exchange.getResponseHeaders();
        headers.set("Access-Control-Allow-Origin", origin);
        headers.set("Access-Control-Allow-Headers", "Authorization");
        headers.set("Access-Control-Max-Age", "600");
        return true;
    }

    private Reply file(String path) throws IOException {
        Matcher name = FILE.matcher(path);
        if (!name.matches() || !Files.isRegularFile(files.resolve(name.group(1)))) {
            return Reply.text(404, path.endsWith(ENTRY) ? NOT_BUILT : "there is no such page");
        }
        return new Reply(200, TYPES.get(name.group(2)), Files.readAllBytes(files.resolve(name.group(1))));
    }

    private Reply desks() {
        return new Reply(200, "application/json", JSON.writeValueAsBytes(TraderDesk.views(desks)));
    }

    private Reply change(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        TraderDesk desk = desks.get(query == null ? "" : query.replaceFirst("^venue=", ""));
        if (desk == null) {
            return Reply.text(
                    404,
                    desks.containsKey("") ? "the only venue has no name" : "?venue= must be one of " + desks.keySet());
        }
        byte[] body = exchange.getRequestBody().readNBytes(MOST_BODY_BYTES + 1);
        if (body.length > MOST_BODY_BYTES) {
            return Reply.text(413, "a change has at most " + MOST_BODY_BYTES + " bytes");
        }
        try {
            desk.change(Parameters.ofJson(new String(body, StandardCharsets.UTF_8)));
            return desks();
        } catch (IllegalArgumentException e) {
            return Reply.text(400, e.getMessage());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
