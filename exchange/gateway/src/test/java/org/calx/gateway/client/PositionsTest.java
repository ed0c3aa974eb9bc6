package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The maker offers 10 at 2.51, more above, and bids 2.49. Who buys 10 at 2.51 and 5 at 2.52 pays 27,521.00 on average; 11 of 15 lots keep 20,182.066666
 * of it. Whatever is settled in between, a holder reads what he entered at and what he has gained since.
 */
class PositionsTest {
    private static final String ORDER = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":%d,\"price\":%s}";
    private static final BigDecimal UNITS = BigDecimal.valueOf(11 * 730);

    @Test
    void whatIsRealisedAndWhatIsNotIsWhatTheLedgerPays() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            client.result("private/buy", ORDER.formatted(10, "2.51"));
            client.result("private/buy", ORDER.formatted(5, "2.54"));
            client.result("private/sell", ORDER.formatted(4, "2.49"));
            check(client, "0");

            BigDecimal cash = cash(client);
            venue.endDay();
            venue.settle();

            check(client, cash(client).subtract(cash).toPlainString());
            assertThat(position(client, "average_price")).isEqualByComparingTo(position(client, "settlement_price"));
        }
    }

    /** 4 lots sold at 2.49 have brought 7,270.80 and had cost 7,338.933334. */
    private static void check(TestClient client, String settled) {
        assertThat(position(client, "average_entry_price")).isEqualByComparingTo("2.513333");
        BigDecimal worth = position(client, "mark_price").multiply(UNITS);
        assertThat(position(client, "profit_loss_since_entry"))
                .isEqualByComparingTo(worth.subtract(new BigDecimal("20182.066666")));
        assertThat(position(client, "realized_profit_loss")).isEqualByComparingTo("-68.133334");
        assertThat(position(client, "settled_profit_loss")).isEqualByComparingTo(settled);
        assertThat(position(client, "settled_profit_loss").add(position(client, "floating_profit_loss")))
                .isEqualByComparingTo(
                        position(client, "realized_profit_loss").add(position(client, "profit_loss_since_entry")));
    }

    private static BigDecimal position(TestClient client, String field) {
        JsonNode position = client.result("private/get_position", "{\"instrument_name\":\"H100-31DEC26\"}");
        return position.get(field).decimalValue();
    }

    private static BigDecimal cash(TestClient client) {
        return client.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                .get("balance")
                .decimalValue();
    }
}
