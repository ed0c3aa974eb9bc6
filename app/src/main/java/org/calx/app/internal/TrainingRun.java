package org.calx.app.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.calx.app.ExitCode;
import org.calx.app.InProcess;
import org.calx.app.Logging;
import org.calx.app.Main;
import org.calx.app.operate.internal.OperateClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A first day in a temporary folder. The build runs it so that the JDK's ahead-of-time cache holds the classes that users will need. */
public final class TrainingRun {
    /** The system property that makes {@code calx} do this instead of a command: {@code venue}, {@code compute} or {@code command}. */
    public static final String PROPERTY = "calx.training";

    private static final int HTTP_ROUNDS = 50;
    private static final int TRADERS = 6;

    /** Java optimises a method after some 5,000 calls. Only then does the cache keep its profile, so that a server need not take one. */
    private static final int SOCKET_ROUNDS = 800;

    private static final long TIMEOUT_MINUTES = 15;

    private final Path folder;
    private final String venue;

    private TrainingRun(Path folder) {
        this.folder = folder;
        venue = folder.resolve("venue").toString();
    }

    /** Runs it. @param kind the value of {@link #PROPERTY} @return the exit code */
    public static int run(String kind) {
        // No build may hang for a cache that it can do without.
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .execute(() -> InProcess.halt(ExitCode.FAILED));
        try {
            Path folder = Files.createTempDirectory("calx-training");
            try {
                Logging.quiet();
                if ("venue".equals(kind)) {
                    new TrainingRun(folder).runVenue();
                } else if ("compute".equals(kind)) {
                    ComputeTraining.run(TrainingRun::calx);
                } else {
                    new TrainingRun(folder).runCommands();
                }
            } finally {
                IoUtil.delete(folder.toFile(), true);
            }
            return ExitCode.OK;
        } catch (IOException | RuntimeException e) {
            System.err.println("calx: the training run failed: " + e);
            return ExitCode.FAILED;
        }
    }

    private void runCommands() throws IOException {
        Path options = Files.writeString(
                folder.resolve("options.csv"),
                "forward,strike,expiryYears,volatility,rate,type\n2.5,2.5,1,0.4,0,call\n");
        calx("lab", "option", "price", "--model", "black76", "--input", options.toString());
        OperateClient.run("venue", "market", "status", "--dir", folder.toString());
    }

    private void runVenue() throws IOException {
        CompilerPriority.lower();
        WarmUp.start().join();
        calx("init", venue, "--hours", "always", "--http", "0");
        Files.writeString(
                Path.of(venue, "venue.conf"),
                "services.gateway.orders-per-second = 10000\n",
                StandardOpenOption.APPEND);
        CompletableFuture<String> url = new CompletableFuture<>();
        InProcess up = InProcess.start("up", firstLine(url), System.err, () -> Main.execute("up", venue));
        up.exit().thenRun(() -> url.completeExceptionally(new IllegalStateException("calx up has ended")));
        try {
            trade(url.join().substring("listening ".length()) + "/api/v2/");
            calx("operate", "status", "--dir", venue);
            InProcess.start("status", discard(), discard(), () -> Main.execute("status", venue))
                    .exit()
                    .join();
        } finally {
            up.stop();
            up.exit().join();
        }
    }

    private void trade(String api) throws IOException {
        calx("operate", "fixing", "--dir", venue, "--product", "H100", "--price", "2.50");
        List<JsonNode> keys = IntStream.range(0, TRADERS)
                .mapToObj(trader -> openAccount("trader-" + trader))
                .toList();
        String symbol = "";
        for (int round = 0; round < HTTP_ROUNDS; round++) {
            orderOverHttp(api, "private/buy", keys.getFirst());
            symbol = orderOverHttp(api, "private/sell", keys.getLast());
        }
        List<TrainingSocket> sockets = new ArrayList<>();
        try {
            for (JsonNode key : keys) {
                sockets.add(signIn(api, key));
            }
            TrainingOrders.trade(sockets, symbol, SOCKET_ROUNDS);
        } finally {
            CloseHelper.quietCloseAll(sockets);
        }
    }

    /** Returns the key of a new account with money. */
    private JsonNode openAccount(String name) {
        String account =
                operate("account", "open", "--name", name).path("account").asString();
        operate("deposit", "--account", account, "--amount", "100000000");
        return operate("key", "create", "--account", account, "--scopes", "read,trade");
    }

    private static TrainingSocket signIn(String api, JsonNode key) throws IOException {
        return new TrainingSocket(
                URI.create(api).getPort(),
                key.path("client_id").asString(),
                key.path("client_secret").asString());
    }

    /** Returns the name of the ordered future. */
    private static String orderOverHttp(String api, String method, JsonNode key) throws IOException {
        String credentials = key.path("client_id").asString() + ":"
                + key.path("client_secret").asString();
        String symbol = get(api + "public/get_instruments?currency=H100&kind=future", credentials)
                .at("/result/1/instrument_name")
                .asString("");
        get(api + method + "?amount=1&price=2.50&instrument_name=" + symbol, credentials);
        return symbol;
    }

    private JsonNode operate(String... arguments) {
        String[] all = Stream.of(List.of("operate"), List.of(arguments), List.of("--json", "--dir", venue))
                .flatMap(List::stream)
                .toArray(String[]::new);
        return JsonMapper.shared().readTree(calx(all));
    }

    private static String calx(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code = InProcess.start(arguments[0], out, out, () -> OperateClient.run(arguments)
                        .orElseGet(() -> Main.execute(arguments)))
                .exit()
                .join();
        String output = out.toString(StandardCharsets.UTF_8);
        if (code != ExitCode.OK) {
            throw new IllegalStateException(String.join(" ", arguments) + ": " + output);
        }
        return output;
    }

    /** A rejection trains as well as a result. */
    private static JsonNode get(String url, String credentials) throws IOException {
        HttpURLConnection http = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        http.setRequestProperty(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        try (InputStream body =
                http.getResponseCode() == HttpURLConnection.HTTP_OK ? http.getInputStream() : http.getErrorStream()) {
            return JsonMapper.shared().readTree(body);
        }
    }

    private static OutputStream discard() {
        return OutputStream.nullOutputStream();
    }

    private static OutputStream firstLine(CompletableFuture<String> line) {
        return new ByteArrayOutputStream() {
            @Override
            public void flush() {
                String text = toString(StandardCharsets.UTF_8);
                if (text.contains("\n")) {
                    line.complete(text.substring(0, text.indexOf('\n')));
                }
            }
        };
    }
}
