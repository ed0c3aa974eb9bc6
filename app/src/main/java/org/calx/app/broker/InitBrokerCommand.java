package org.calx.app.broker;

import static org.calx.app.UserError.require;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.protocols.venue.RpcVenues;
import org.calx.service.PrivateFiles;
import org.calx.service.Secrets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx broker init}. */
@Command(
        name = "init",
        description = "Create a broker that follows Calx venues: their instruments, margin, days and expiries.")
final class InitBrokerCommand implements Runnable {
    private static final Pattern VENUE =
            Pattern.compile("(?:([A-Za-z0-9][\\w-]{0,31})=)?((?:https?://)?[\\w.-]+(?::\\d{1,5})?)/?");
    private static final int SECRET_BYTES = 16;
    private static final int MAX_PORT = 65_535;

    @Parameters(
            paramLabel = "FOLDER",
            arity = "0..1",
            defaultValue = "broker",
            description = "Where to write broker.conf (default: broker).")
    private Path folder;

    @Option(
            names = "--venue",
            paramLabel = "[NAME=]URL",
            required = true,
            description = "A venue's gateway. May be repeated.")
    private List<String> venues;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "For each venue in turn, the output of calx venue key create --json (default for one venue: the variables CLIENT_ID and CLIENT_SECRET).")
    private List<Path> keys = List.of();

    @Option(
            names = "--product",
            paramLabel = "CODE",
            description = "Follow only this product (default: all). May be repeated.")
    private List<String> products = List.of();

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            defaultValue = "USD",
            description = "The broker's currency. Only instruments in it are followed (default: USD).")
    private String currency;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            defaultValue = "8090",
            description = "Port of the page and the API (default: 8090).")
    private int httpPort;

    @Option(
            names = "--fix",
            paramLabel = "PORT",
            defaultValue = "9879",
            description = "Port for clients' FIX sessions (default: 9879).")
    private int fixPort;

    private record Venue(String name, String url, String key, String secret) {}

    @Override
    public void run() {
        Path file = folder.resolve(BrokerApi.CONFIG);
        if (Files.exists(file)) {
            throw new UserError(ExitCode.CONFLICT, file + " exists already");
        }
        require(
                keys.size() == venues.size() || keys.isEmpty() && venues.size() == 1,
                "--key: give one for each --venue");
        require(
                Stream.of(httpPort, fixPort).allMatch(port -> port > 0 && port <= MAX_PORT) && httpPort != fixPort,
                "--http and --fix must be two ports from 1 to " + MAX_PORT);
        require(currency.matches("[A-Z]{3,5}"), "--currency must be a code such as USD");
        List<Venue> all =
                IntStream.range(0, venues.size()).mapToObj(this::venue).toList();
        require(all.stream().map(Venue::name).distinct().count() == all.size(), "--venue: a name is used twice");
        require(
                all.stream().map(venue -> venue.url() + venue.key()).distinct().count() == all.size(),
                "--venue: an account is given twice");
        Set<String> offered = new TreeSet<>();
        List<String> summaries =
                all.stream().map(venue -> inspect(venue, offered)).toList();
        products.forEach(code ->
                require(offered.contains(code), "--product: no venue lists " + code + "; they list " + offered));
        write(file, all);
        summaries.forEach(System.out::println);
        System.out.println("wrote " + file + "; start it with: calx broker run " + folder);
    }

    private Venue venue(int index) {
        Matcher parts = VENUE.matcher(venues.get(index));
        require(
                parts.matches(),
                "--venue must be like http://127.0.0.1:8080 or alpha=https://venue.example, not " + venues.get(index));
        String name = Objects.toString(parts.group(1), "venue-" + (index + 1));
        if (keys.isEmpty()) {
            String id = System.getenv("CLIENT_ID");
            String secret = System.getenv("CLIENT_SECRET");
            require(
                    id != null && secret != null,
                    "the venue's API key is missing; give --key, or set CLIENT_ID and CLIENT_SECRET");
            return new Venue(name, VenueUrl.of(parts.group(2)), id, secret);
        }
        try {
            JsonNode key = BrokerApi.parse(Files.readString(keys.get(index)));
            require(
                    key.path("client_id").isString()
                            && key.path("client_secret").isString(),
                    "--key: " + keys.get(index) + " must have client_id and client_secret");
            return new Venue(
                    name,
                    VenueUrl.of(parts.group(2)),
                    key.path("client_id").asString(),
                    key.path("client_secret").asString());
        } catch (IOException | JacksonException e) {
            throw new UserError(ExitCode.USAGE, "--key: " + keys.get(index) + " is not a readable JSON file", e);
        }
    }

    /** Checks the key, and says what the venue has. */
    private String inspect(Venue venue, Set<String> offered) {
        JsonNode summary = call(venue, "private/get_account_summary");
        require(
                call(venue, "private/get_positions")
                        .valueStream()
                        .allMatch(position -> position.path("size").asLong(0) == 0),
                venue.name()
                        + ": the account has positions that belong to no client; give the broker an account of its own");
        List<JsonNode> listed = call(venue, "public/get_instruments")
                .valueStream()
                .filter(RpcVenues::isFollowable)
                .toList();
        listed.forEach(row -> offered.add(row.path("price_index").asString()));
        Map<String, Long> counts = listed.stream()
                .filter(row -> products.isEmpty()
                        || products.contains(row.path("price_index").asString()))
                .collect(Collectors.groupingBy(row -> row.path("kind").asString(), Collectors.counting()));
        return "%s: %d futures and %d options, %s %s in the account"
                .formatted(
                        venue.name(),
                        counts.getOrDefault("future", 0L),
                        counts.getOrDefault("option", 0L),
                        OfficeCommands.amount(summary.path("balance")),
                        currency);
    }

    private JsonNode call(Venue venue, String method) {
        String login = Base64.getEncoder()
                .encodeToString((venue.key() + ":" + venue.secret()).getBytes(StandardCharsets.UTF_8));
        HttpResponse<String> response = BrokerApi.exchange(
                venue.name(),
                HttpRequest.newBuilder(URI.create(venue.url() + "/api/v2/" + method + "?currency=" + currency))
                        .header("Authorization", "Basic " + login));
        if (response.statusCode() != HttpURLConnection.HTTP_OK
                || !response.body().startsWith("{\"jsonrpc\"")) {
            throw new UserError(
                    ExitCode.FAILED,
                    venue.name() + " rejects " + method + ": " + BrokerApi.error(venue.url(), response));
        }
        return BrokerApi.parse(response.body()).path("result");
    }

    private void write(Path file, List<Venue> all) {
        StringBuilder text =
                new StringBuilder("""
        # The venues give the instruments and their margin. Add clients with: calx broker set-client NAME
        operator-secret = "%s"
        currency = %s
        http = "127.0.0.1:%d"
        protocols.fix.address = "127.0.0.1:%d"
        # If your account at a venue lacks the funds for a client's close, the house takes the lots.
        policy.house-fills-exits = true
        # Once you have staff, money and limits need two people. Run calx broker reconcile each day.
        office { two-approvals = true, bank-statements = true }
        """.formatted(Secrets.randomHex(SECRET_BYTES), currency, httpPort, fixPort));
        for (Venue venue : all) {
            text.append("venues.%s {%n  type = calx, follow = true, url = %s%n  key = %s, secret = %s%n"
                    .formatted(venue.name(), quote(venue.url()), quote(venue.key()), quote(venue.secret())));
            text.append(
                    "  # A key CLIENT.json here gives that client an account of its own at the venue.%n  client-keys = %s%n"
                            .formatted(quote(keyFolder(venue))));
            text.append(
                            products.isEmpty()
                                    ? ""
                                    : "  products = "
                                            + products.stream()
                                                    .map(InitBrokerCommand::quote)
                                                    .toList() + "\n")
                    .append("}\n");
        }
        try {
            Files.createDirectories(folder);
            for (Venue venue : all) {
                PrivateFiles.createFolder(folder.resolve(keyFolder(venue)));
            }
            PrivateFiles.createFile(file);
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static String keyFolder(Venue venue) {
        return "client-keys/" + venue.name();
    }

    private static String quote(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }
}
