package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.provider.Disk;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.testkit.venue.InProcessVenue.Customer;
import tools.jackson.databind.JsonNode;

/** A new account with a home folder, from which it uses the command line and the API. */
final class StoryCustomer implements AutoCloseable {
    final Path home;
    final Map<String, String> environment;
    final HttpRpc rpc;
    private final InProcessVenue venue;
    private final int accountId;

    StoryCustomer(InProcessVenue venue, String name) {
        this.venue = venue;
        home = Disk.folder(venue.folder().resolveSibling(name), "rwxr-xr-x");
        Customer customer = venue.openAccount(name, 0, "read,trade,provider");
        accountId = customer.accountId();
        String id = customer.clientId();
        String secret = customer.clientSecret();
        environment = Map.of("CALX_URL", venue.url(), "CLIENT_ID", id, "CLIENT_SECRET", secret);
        venue.awaitDueWork();
        rpc = new HttpRpc(venue.url(), id, secret);
    }

    void payIn(long amount) {
        venue.operate("deposit", "--account", accountId, "--amount", amount);
    }

    /** Runs commands in the home folder, which must succeed. */
    void shell(String script) {
        try (Running shell = Launcher.shell(
                environment,
                "set -e; PATH=$1:$PATH; cd \"$2\"\n" + script,
                Launcher.root().toString(),
                home.toString())) {
            assertThat(shell.exitCode())
                    .as("%s %s", shell.output(), shell.errors())
                    .isZero();
        }
    }

    /** Calls a private method, and waits if the rate limit asks for that. */
    JsonNode call(String method, Map<String, ?> params) {
        List<JsonNode> result = new ArrayList<>();
        Poll.slowlyUntil("the venue answers " + method, () -> {
            try {
                result.add(rpc.call("private/" + method, params, JsonNode.class));
            } catch (RpcException e) {
                if (!e.isTransient()) {
                    throw e;
                }
            }
            return !result.isEmpty();
        });
        return result.getFirst();
    }

    /** The notifications of a kind, oldest first. */
    List<JsonNode> notifications(String kind) {
        return call("home.get_notifications", Map.of("count", 100))
                .get("notifications")
                .valueStream()
                .filter(each -> each.get("kind").asString().equals(kind))
                .toList()
                .reversed();
    }

    @Override
    public void close() {
        rpc.close();
    }
}
