package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.auth.IpRanges;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.web.Exposure;
import org.calx.model.ApiKey;
import org.calx.model.KeyKind;
import org.calx.model.PublicKey;
import org.calx.testkit.process.ForeignProgram;

/** A gateway that trusts a proxy at 127.0.0.1, with a key that only 127.0.0.2 may use. */
final class ProxiedVenue {
    private static final String LISTED = "listed";

    private ProxiedVenue() {}

    static GatewayVenue open(UnaryOperator<GatewayConfig> more) {
        MemoryKeyStore keys =
                new MemoryKeyStore().put(GatewayVenue.KEY, GatewayVenue.SECRET).put(LISTED, LISTED);
        GatewayVenue venue = new GatewayVenue(_ -> more.apply(
                GatewayConfig.local(0, keys).withExposure(new Exposure(IpRanges.parse("127.0.0.1"), false))));
        String allowed = IpRanges.parse("127.0.0.2").toAllowList();
        venue.done(venue.operator.createApiKey(
                GatewayVenue.TRADER_ACCOUNT, ApiKey.READ, KeyKind.HMAC, PublicKey.NONE, 0, 0, LISTED, allowed));
        venue.awaitGateway();
        return venue;
    }

    /** Checks that the gateway sees the address of the proxy's client. */
    static void assertSeesClients(String proxyUrl, String... curlOptions) throws IOException, InterruptedException {
        assertThat(call(proxyUrl, "127.0.0.2", curlOptions)).contains("\"result\"");
        assertThat(call(proxyUrl, "127.0.0.3", curlOptions)).contains("\"error\"");
    }

    private static String call(String proxyUrl, String from, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "--interface", from));
        command.addAll(List.of(options));
        command.addAll(List.of("-u", LISTED + ":" + LISTED, proxyUrl + "/api/v2/private/get_positions"));
        return ForeignProgram.run(Path.of(""), Map.of(), command.toArray(String[]::new))
                .output();
    }
}
