package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.calx.api.client.SigningKey;
import org.calx.gateway.auth.Signatures;
import org.calx.model.SenderRole;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A signed login that leaks, as in a proxy's log, cannot be replayed at another gateway. */
class RepeatedLoginTest {
    private static final int OPERATOR = 21;

    @AutoClose
    private GatewayPair pair;

    @BeforeEach
    void open(@TempDir Path folder) {
        pair = new GatewayPair(folder, config -> config, config -> config);
    }

    @Test
    void ofACustomer() {
        long nowMs = System.currentTimeMillis();

        assertWorksOnce("public/auth", """
                {"grant_type": "client_signature", "client_id": "%s", "timestamp": %d, "nonce": "once", "signature": "%s"}
                """.formatted(
                        GatewayVenue.KEY, nowMs, Signatures.sign(GatewayVenue.SECRET, nowMs + "\nonce\n")));
    }

    @Test
    void ofAnOperator() {
        SigningKey key = SigningKey.generate();
        pair.first.done(pair.first.operator.setOperatorKey(OPERATOR, SenderRole.OPERATOR, key.publicKey()));
        pair.first.awaitGateway();

        assertWorksOnce("public/calx.sign_in_operator", OperatorDoorTest.signIn(key, System.currentTimeMillis()));
    }

    /** The first login is answered while the other gateway is out of reach. */
    private void assertWorksOnce(String method, String params) {
        try (TestClient owner = new TestClient(pair.first);
                TestClient reader = new TestClient(pair.second)) {
            pair.release = new CountDownLatch(1);
            owner.result(method, params);
            pair.release.countDown();
            Poll.until("the other gateway has the signature", () -> pair.answered.get() == 1);

            assertThat(reader.error(method, params).toString()).contains("served already");
        }
    }
}
