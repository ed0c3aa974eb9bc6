package org.calx.app.compute;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Waits;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.state.Texts;
import org.calx.service.method.NoParams;
import tools.jackson.databind.JsonNode;

/** A login that its user confirms on the venue's page, in the steps of RFC 8628. */
record BrowserLogin(Rpc rpc, JsonNode started) {
    record Poll(String deviceCode) {}

    /** Shows the link and the code. Empty if the venue is older, or has no identity service. */
    static Optional<BrowserLogin> start(Rpc rpc, String venue, boolean opensBrowser) {
        JsonNode started;
        try {
            started = rpc.call("public/identity.start_login", new NoParams(), JsonNode.class);
        } catch (RpcException e) {
            if (e.isUnknownMethod()) {
                return Optional.empty();
            }
            throw e;
        }
        String code = Texts.line(started.path("user_code").asString());
        String link = venue + "/#login/" + code;
        System.err.println("Confirm the code " + code + " in a browser, on any device:\n  " + link);
        if (opensBrowser) {
            open(link);
        }
        return Optional.of(new BrowserLogin(rpc, started));
    }

    private static void open(String link) {
        boolean isMac = System.getProperty("os.name").startsWith("Mac");
        if (isMac || System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null) {
            try {
                new ProcessBuilder(isMac ? "open" : "xdg-open", link)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
            } catch (IOException _) {
                System.err.println("No browser could be started, so open the link yourself.");
            }
        }
    }

    /**
     * Waits for the confirmation.
     *
     * @param piped gets a key if a script gives one on standard input, which ends the wait
     * @throws UserError if the login is denied or expires
     */
    Logins.Key await(BlockingQueue<Logins.Key> piped) throws InterruptedException {
        int intervalS = Math.max(1, started.path("interval").asInt());
        for (int leftS = started.path("expires_in").asInt(); leftS > 0; leftS -= intervalS) {
            Optional<Logins.Key> key = Optional.ofNullable(Waits.poll(piped, intervalS, TimeUnit.SECONDS))
                    .or(this::poll);
            if (key.isPresent()) {
                return key.get();
            }
        }
        throw expired();
    }

    private Optional<Logins.Key> poll() {
        try {
            JsonNode outcome = rpc.call(
                    "public/identity.poll_login",
                    new Poll(started.path("device_code").asString()),
                    JsonNode.class);
            return switch (outcome.path("state").asString()) {
                case "authorization_pending" -> Optional.empty();
                case "approved" ->
                    Optional.of(new Logins.Key(
                            outcome.path("client_id").asString(),
                            outcome.path("client_secret").asString()));
                case "access_denied" ->
                    throw new UserError(ExitCode.FAILED, "not logged in: it was denied in the browser");
                default -> throw expired();
            };
        } catch (RpcException e) {
            if (e.isTransient()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static UserError expired() {
        return new UserError(ExitCode.FAILED, "not logged in: the code has expired; run the command again");
    }
}
