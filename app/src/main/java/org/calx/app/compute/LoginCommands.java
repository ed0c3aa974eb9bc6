package org.calx.app.compute;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.calx.api.internal.env.Environment;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.grid.api.Renting.Info;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.NoParams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The commands that store, show and remove a buyer's API key. */
final class LoginCommands {
    private LoginCommands() {}

    @Command(
            name = "login",
            description =
                    "Log in to a venue by confirming a code in the browser. All compute commands then use that login.")
    static final class LoginCommand implements Callable<Integer> {
        @Parameters(paramLabel = "URL", description = "The venue's address, as in your browser.")
        private String url;

        @Option(names = "--with-key", description = "Ask for an API key instead of using the browser.")
        private boolean withKey;

        private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));

        @Override
        public Integer call() throws IOException, InterruptedException {
            String venue = VenueUrl.of(url);
            Logins logins = Logins.read();
            try (HttpRpc open = new HttpRpc(venue)) {
                open.call("public/grid.get_info", new NoParams(), Info.class);
                Logins.Key key = obtain(open, venue);
                try (HttpRpc own = new HttpRpc(venue, key.clientId(), key.clientSecret())) {
                    own.call("private/grid.get_spending", new NoParams(), JsonNode.class);
                    warnUnlessItMayTrade(own);
                }
                logins.add(venue, key);
            } catch (RpcException e) {
                throw new UserError(
                        e.isTransient() || e.isUnknownMethod() ? ExitCode.UNAVAILABLE : ExitCode.FAILED,
                        "not logged in: " + (e.isUnknownMethod() ? "the venue has no compute market" : e.getMessage()),
                        e);
            }
            System.out.println(
                    "Logged in to " + venue + ". The key is in " + logins.file() + ", which only you can read.");
            return ExitCode.OK;
        }

        /** The page offers a key that only reads first. A provider's key does not trade either, so it is stored all the same. */
        private static void warnUnlessItMayTrade(HttpRpc own) {
            try {
                own.call("private/grid.get_upload_ticket", new NoParams(), JsonNode.class);
            } catch (RpcException e) {
                System.err.println("This key cannot start or rent anything: " + e.getMessage());
            }
        }

        private Logins.Key obtain(HttpRpc open, String venue) throws IOException, InterruptedException {
            if (System.getenv("CLIENT_ID") != null && System.getenv("CLIENT_SECRET") != null) {
                return new Logins.Key(System.getenv("CLIENT_ID"), System.getenv("CLIENT_SECRET"));
            }
            boolean isInteractive = System.console() != null && System.console().isTerminal();
            Optional<BrowserLogin> login = withKey ? Optional.empty() : BrowserLogin.start(open, venue, isInteractive);
            if (login.isEmpty()) {
                return ask(venue);
            }
            BlockingQueue<Logins.Key> piped = new LinkedBlockingQueue<>();
            if (!isInteractive) {
                Environment.start(Thread.ofPlatform().daemon().unstarted(() -> readPiped(piped)));
            }
            return login.get().await(piped);
        }

        private void readPiped(BlockingQueue<Logins.Key> piped) {
            List<String> lines = in.lines().limit(2).map(String::strip).toList();
            if (lines.size() == 2 && !lines.contains("")) {
                piped.add(new Logins.Key(lines.getFirst(), lines.getLast()));
            }
        }

        private Logins.Key ask(String venue) throws IOException {
            System.err.println(
                    "Sign in at " + venue
                            + "/#security/keys and create a key with the scopes \"Read and trade\" or \"Read and rent machines\".");
            return new Logins.Key(read("Client ID: ", false), read("Client secret: ", true));
        }

        private String read(String prompt, boolean isSecret) throws IOException {
            Console console = System.console();
            String line;
            if (console != null && console.isTerminal()) {
                line = isSecret
                        ? Optional.ofNullable(console.readPassword(prompt))
                                .map(String::new)
                                .orElse(null)
                        : console.readLine(prompt);
            } else {
                System.err.print(prompt);
                line = in.readLine();
            }
            if (line == null || line.isBlank()) {
                throw new UserError(ExitCode.USAGE, "not logged in: give the key's client ID and its secret");
            }
            return line.strip();
        }
    }

    @Command(name = "whoami", description = "Show the venue, account and key that your commands use.")
    static final class WhoamiCommand extends GridCall {
        record Identity(String url, int accountId, String clientId) {}

        @Override
        void run() {
            JsonNode account = rpc().call("private/get_account_summaries", new NoParams(), JsonNode.class);
            Identity own = new Identity(venue(), account.get("id").asInt(), key().clientId());
            terminal().result(own, () -> "Account %d at %s, with the key %s"
                    .formatted(own.accountId, own.url, own.clientId));
        }
    }

    @Command(name = "logout", description = "Remove a stored API key from this machine.")
    static final class LogoutCommand implements Runnable {
        @Parameters(paramLabel = "URL", arity = "0..1", description = "The venue (default: that of the latest login).")
        private String url;

        @Option(
                names = "--revoke",
                description =
                        "Also revoke the key. What it has started stops renewing after a day, unless an admin keeps it.")
        private boolean revoke;

        @Override
        public void run() {
            Logins logins = Logins.read();
            String venue = Optional.ofNullable(url)
                    .or(logins::url)
                    .map(VenueUrl::of)
                    .filter(given -> logins.key(given).isPresent())
                    .orElseThrow(() -> new UserError(
                            ExitCode.NOT_FOUND,
                            logins.keys().isEmpty()
                                    ? "you are not logged in"
                                    : "name one of your logins: "
                                            + String.join(", ", logins.keys().keySet())));
            if (revoke) {
                revokeAt(venue, logins.key(venue).orElseThrow());
            }
            logins.remove(venue);
            System.out.println(
                    revoke
                            ? "Logged out. The key is revoked."
                            : "Logged out. The key stays valid until you revoke it at " + venue + "/#security/keys");
        }

        private static void revokeAt(String venue, Logins.Key key) {
            try (HttpRpc own = new HttpRpc(venue, key.clientId(), key.clientSecret())) {
                own.call("private/remove_api_key", Map.of("id", key.clientId()), JsonNode.class);
            } catch (RpcException e) {
                throw new UserError(
                        e.isTransient() ? ExitCode.UNAVAILABLE : ExitCode.FAILED,
                        "cannot revoke the key: " + e.getMessage() + "; try again, or log out without --revoke",
                        e);
            }
        }
    }
}
