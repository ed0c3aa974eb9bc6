package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An order has left the gateway's memory and the account's last client order ids. */
class ForgottenOrdersTest {
    private static final String RESOLVE = "private/calx.resolve_order";
    private static final String ID = "{\"client_order_id\":\"%s\"}";
    private static final String ORDER = """
            {"instrument_name":"H100-31DEC26","amount":1,"price":%s,"time_in_force":"immediate_or_cancel",
             "client_order_id":"%s","label":"%<s"}""";

    @Test
    void theRecordsAnswerOrTheGatewaySaysThatItCannotKnow(@TempDir Path folder) throws IOException {
        try (RecordedVenue venue = new RecordedVenue(Engine.SQLITE, folder)) {
            venue.restart();
            venue.serve();
            TestClient user = venue.gateway(true);
            JsonNode ticker = user.result("public/ticker", "{\"instrument_name\":\"H100-31DEC26\"}");
            user.result(
                    "private/sell",
                    "{\"instrument_name\":\"H100-31DEC26\",\"amount\":2,\"price\":%s}"
                            .formatted(ticker.get("max_price")));
            String order = ORDER.formatted(ticker.get("max_price"), "first");
            JsonNode first = user.result("private/buy", order);
            assertThat(first.get("trades")).hasSize(1);
            for (int i = 0; i < 2_100; i++) {
                user.result("private/buy", ORDER.formatted(ticker.get("min_price"), i));
            }

            assertThat(user.result(RESOLVE, ID.formatted("first"))).isEqualTo(first.get("order"));
            assertThat(user.result("private/get_order_state_by_label", "{\"currency\":\"any\",\"label\":\"first\"}"))
                    .containsExactly(first.get("order"));
            assertThat(user.result("private/buy", order)).isEqualTo(first);
            assertThat(user.error(RESOLVE, ID.formatted("never")).toString()).contains("order_not_found");

            venue.stopServing();
            RecordedVenue.awaitRecords(user, false);
            assertThat(user.error(RESOLVE, ID.formatted("first")).toString()).contains("history_unavailable");
            JsonNode repeat = user.error("private/buy", order);
            assertThat(repeat.toString()).contains("history_unavailable");
            assertThat(repeat.at("/data/order_id")).isEqualTo(first.at("/order/order_id"));
        }
    }
}
