package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import org.calx.testkit.client.Endpoint;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;

class DrainTest {
    private static final int GOING_AWAY = 1001;

    @Test
    void aDrainingGatewayIsNotReadyAndSendsItsClientsAwayButStillServes() throws InterruptedException {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.result("public/test", "{}");
            assertThat(status(venue, "/readyz")).isEqualTo(200);

            venue.gateway.drain(Duration.ZERO);

            assertThat(client.closeCode()).isEqualTo(GOING_AWAY);
            assertThat(status(venue, "/readyz")).isEqualTo(503);
            assertThat(status(venue, "/livez")).isEqualTo(200);
            assertThat(status(venue, "/api/v2/public/test")).isEqualTo(200);
        }
    }

    /** @return 0 if nothing listens */
    private static int status(Endpoint endpoint, String path) {
        try {
            return ((HttpURLConnection)
                            URI.create(endpoint.url() + path).toURL().openConnection())
                    .getResponseCode();
        } catch (IOException _) {
            return 0;
        }
    }
}
