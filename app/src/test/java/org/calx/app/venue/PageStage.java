package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.calx.app.InProcess;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.report.Ports;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.service.MailServer;
import org.calx.testkit.service.StripeStandIn;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;

/**
 * A venue of {@code calx up} that serves the built page, and what {@code ui/e2e/forms.mjs} needs beside a browser: the command line,
 * a mailbox, Stripe, a chain and simulated clusters. The script posts a JSON array of words to {@link #url()}.
 */
final class PageStage implements AutoCloseable {
    static final Path UI = Launcher.root().resolve("ui");

    private static final Path PUBLISHED_PRICES =
            Launcher.root().resolve("analytics/index/src/main/resources/org/calx/index/gpu-prices.csv");
    private static final String PAGE_PROPERTY = "calx.ui";
    private static final int NODES = 8;
    private static final int CARD_ACCOUNT = 900;
    private static final int HTTP_OK = 200;
    private static final int HTTP_FAILED = 500;
    private static final String GERMAN_CONFIG = """
        vat {
          role = principal, country = DE, rate = 0.19, time-zone = "Europe/Berlin"
          changes { 2027-01-31 = 0.21 }
          seller { name = "Example GmbH", address = "Hauptstr. 1, 10115 Berlin", tax-id = DE123456789 }
        }
        services.grid { currency = EUR, silence-timeout = 30d }
        services.identity.pay-in.EUR { holder = "Example GmbH", account = DE89370400440532013000 }
        """;

    private final Path folder;
    private final int port = Ports.block(7);
    private final String path = "/" + UUID.randomUUID();
    private final String pageBefore =
            System.setProperty(PAGE_PROPERTY, UI.resolve("dist").toString());
    private final MailServer mail = new MailServer();
    private final StripeStandIn stripe = new StripeStandIn(InstantSource.system());
    private final List<InProcess> started = new ArrayList<>();
    private final ScheduledExecutorService agents = Executors.newSingleThreadScheduledExecutor();
    private final List<SimulatedCluster> clusters = new ArrayList<>();
    private final String created;
    private final HttpRpc rpc;
    private final HttpServer server;
    private volatile InProcessVenue venue;
    private volatile PageChain chain;
    private volatile boolean hasOperator = true;
    private volatile Runnable shrinkDisk;

    /** What the operator adds to {@code venue.conf}. */
    enum Setup {
        /** All that any form needs, and first fixings. */
        EVERY_FORM,
        /** Only the manual's keys for mail, sign-up and cards. The venue runs on real time, and starts from published prices. */
        SELF_SERVICE,
        /** The same keys, with rent in EUR and German VAT, which rises on the second day of a rehearsal. */
        GERMAN,
        /** Nothing. The venue rehearses on published prices, from Friday 31 July 2026. */
        UNEDITED
    }

    PageStage(Path folder, Setup setup) throws IOException {
        this.folder = folder;
        Path home = folder.resolve("venue");
        created = switch (setup) {
            case EVERY_FORM ->
                Calx.output("init", home, "--hours", "always", "--http", port, "--start", "2027-01-12T10:00:00Z");
            case SELF_SERVICE ->
                Calx.output("init", home, "--hours", "always", "--http", port, "--trial", "--prices", PUBLISHED_PRICES);
            case GERMAN ->
                Calx.output("init", home, "--hours", "always", "--http", port, "--start", "2027-01-30T19:00:00Z");
            case UNEDITED ->
                Calx.output(
                        "init", home, "--http", port, "--prices", PUBLISHED_PRICES, "--start", "2026-07-31T15:00:00Z");
        };
        String config =
                switch (setup) {
                    case EVERY_FORM -> everyFormConfig();
                    case SELF_SERVICE -> selfServiceConfig(home);
                    case GERMAN -> selfServiceConfig(home) + GERMAN_CONFIG;
                    case UNEDITED -> "";
                };
        Files.writeString(home.resolve("venue.conf"), config, StandardOpenOption.APPEND);
        venue = InProcessVenue.open(home);
        if (setup == Setup.EVERY_FORM) {
            venue.operate("fixing", "--product", "H100", "--price", "2.50", "--final");
            // The jump makes the daily risk run propose a wider range.
            venue.operate("fixing", "--product", "H100", "--price", "1.80", "--final", "--date", "2027-01-11");
        }
        stripe.sendWebhooksTo(URI.create(venue.url() + "/hooks/stripe"));
        rpc = new HttpRpc(venue.url());
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(path, this::serve);
        server.start();
    }

    private String everyFormConfig() {
        return """
            services.grid.silence-timeout = 30d
            services.identity {
              %1$s
              # Every story signs up from the same address.
              sign-up.max-per-client = 50
              page-url = "http://127.0.0.1:%2$d/"
              pay-in.USD { holder = "Example Clearing Ltd", account = "123456789" }
              oidc { issuer = "http://127.0.0.1:%3$d", client-id = calx, timeout = 60s, redirect-uri = "http://127.0.0.1:%2$d/" }
            }
            services.home {
              mail { server = "127.0.0.1:%4$d", from = "noreply@venue.example", security = none }
              webhook-origins = ["http://127.0.0.1:%5$d"]
            }
            services.gateway.maker-pages = ["http://127.0.0.1:%6$d"]
            services.risk.watch { from = "00:00", until = "00:01" }
            """.formatted(mail.signUpConfig(), port, port + 1, mail.port(), port + 4, port + 5);
    }

    private String selfServiceConfig(Path home) throws IOException {
        return """
            page-url = "http://localhost:%d/"
            mail { server = "127.0.0.1:%d", from = "noreply@venue.example", security = none }
            services.identity.sign-up { terms-url = "https://venue.example/terms", terms-version = "2027-01" }
            services.grid.cards { %s }
            """.formatted(port, mail.port(), stripe.config(home.resolve("keys"), CARD_ACCOUNT));
    }

    /** Runs {@code forms.mjs}, which must succeed. @return what it printed */
    String play(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("node", "e2e/forms.mjs", url()));
        command.addAll(List.of(arguments));
        return runScript(folder.resolve("output.txt"), command);
    }

    /** Runs a command in the page's folder, which must succeed. @return what it printed */
    static String runScript(Path output, List<String> command) throws IOException, InterruptedException {
        Process script = new ProcessBuilder(command)
                .directory(UI.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(script.waitFor()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            script.descendants().forEach(ProcessHandle::destroyForcibly);
            script.destroyForcibly();
        }
    }

    /** Sets what makes the venue's disk small, when the script asks for that. */
    void onShrinkDisk(Runnable action) {
        shrinkDisk = action;
    }

    /** An address that {@code calx init} has printed. */
    private String createdAddress(String label) {
        return Pattern.compile(label + ": (\\S+)\\.")
                .matcher(created)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            int status = HTTP_OK;
            String answer;
            try {
                List<String> words = List.of(ApiJson.MAPPER.readValue(exchange.getRequestBody(), String[].class));
                answer = answer(words.getFirst(), words.subList(1, words.size()));
            } catch (RuntimeException | AssertionError e) {
                status = HTTP_FAILED;
                answer = e.toString();
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
        }
    }

    private String answer(String verb, List<String> words) {
        return switch (verb) {
            case "describe" ->
                ApiJson.MAPPER.writeValueAsString(Map.of(
                        "url",
                        venue.url(),
                        "folder",
                        folder.toString(),
                        "fixAddress",
                        createdAddress("FIX"),
                        "binaryAddress",
                        createdAddress("market data"),
                        "oidcPort",
                        port + 1,
                        "brokerPort",
                        port + 2,
                        "webhookPort",
                        port + 4,
                        "makerPort",
                        port + 5));
            case "calx" -> {
                assertThat(hasOperator).as("an operator is there for %s", words).isTrue();
                yield Calx.output(words.toArray());
            }
            case "dismiss-operator" -> {
                hasOperator = false;
                yield "";
            }
            case "restart" -> {
                venue.close();
                venue = InProcessVenue.open(venue.folder());
                yield "";
            }
            case "shrink-disk" -> {
                shrinkDisk.run();
                yield "";
            }
            case "start" -> {
                started.add(Calx.start(OutputStream.nullOutputStream(), System.err, words.toArray()));
                yield "";
            }
            case "chain" -> {
                chain = new PageChain();
                yield chain.deploy(folder, Integer.parseInt(words.getFirst()));
            }
            case "mail" -> mail.take(words.getFirst()).text();
            case "stripe" ->
                stripe.events().stream()
                        .map(event -> new String(event, StandardCharsets.UTF_8))
                        .toList()
                        .toString();
            case "report" -> {
                CompletableFuture.runAsync(() -> clusters.forEach(SimulatedCluster::tick), agents)
                        .join();
                yield "";
            }
            case "join" -> join(words.get(0), words.get(1), new BigDecimal(words.get(2)));
            default -> throw new IllegalArgumentException("unknown request " + verb);
        };
    }

    private String join(String token, String name, BigDecimal price) {
        String secret = (UUID.randomUUID() + "" + UUID.randomUUID()).replace("-", "");
        SimulatedCluster cluster = new SimulatedCluster(new AgentClient(rpc::call), secret);
        long id = cluster.join(token, name, "US");
        cluster.offer(NODES, GradeClass.A, BigDecimal.ONE, new Price("H100", price, false, Optional.empty(), 1));
        cluster.tick();
        clusters.add(cluster);
        agents.scheduleWithFixedDelay(() -> report(cluster), 1, 1, TimeUnit.SECONDS);
        return Long.toString(id);
    }

    private static void report(SimulatedCluster cluster) {
        try {
            cluster.tick();
        } catch (RpcException e) {
            System.err.println("the cluster's report failed, and is repeated: " + e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        agents.close();
        started.forEach(InProcess::stop);
        started.forEach(command -> command.exit().join());
        CloseHelper.close(chain);
        rpc.close();
        mail.close();
        if (pageBefore == null) {
            System.clearProperty(PAGE_PROPERTY);
        } else {
            System.setProperty(PAGE_PROPERTY, pageBefore);
        }
        venue.close();
        stripe.close();
    }
}
