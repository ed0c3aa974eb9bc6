package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageOrderTest {
    /** An order in units is begun by another thread than the one that emits its fills. */
    @ParameterizedTest
    @CsvSource({"'', 1, raw", "+units, 730, raw", "'', 1, 100ms"})
    void theAnswerComesFirstThenFillsThenTheUpdate(String keySuffix, int amount, String interval) {
        String orders = "user.orders.any.any." + interval;
        String trades = "user.trades.any.any." + interval;
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue).signIn(GatewayVenue.KEY + keySuffix, GatewayVenue.SECRET)) {
            client.result("private/subscribe", "{\"channels\":[\"%s\",\"%s\"]}".formatted(orders, trades));
            for (int round = 0; round < 5; round++) {
                client.send("""
                        {"jsonrpc":"2.0","id":9,"method":"private/buy",
                         "params":{"instrument_name":"H100-31DEC26","type":"market","amount":%d}}""".formatted(amount));

                assertThat(Stream.generate(() -> client.await(_ -> true)).limit(3))
                        .extracting(message -> message.at("/params/channel").asString("answer"))
                        .containsExactly("answer", trades, orders);
            }
        }
    }
}
