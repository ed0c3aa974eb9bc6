package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.Currency;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The trader has 100,000 dollars and asks for 40,000 and 70,000 of them. */
class PaymentMethodsTest {
    private static final String WITHDRAW =
            "{\"currency\":\"USD\",\"amount\":%s,\"address\":\"DE02120300000000202051\"}";

    @Test
    void moneyIsHeldBackUntilTheBankHasPaidIt() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            JsonNode asked = client.result("private/withdraw", WITHDRAW.formatted("40000.00"));
            assertThat(asked.get("state").asString()).isEqualTo("unconfirmed");
            assertThat(cash(client)).isEqualTo("60000");
            assertThat(client.error("private/withdraw", WITHDRAW.formatted("70000"))
                            .get("message")
                            .asString())
                    .isEqualTo("not_enough_funds");
            long second = client.result("private/withdraw", WITHDRAW.formatted("0.01"))
                    .get("id")
                    .asLong();
            client.result("private/cancel_withdrawal", "{\"id\":" + second + "}");
            int day = 1;
            venue.done(venue.operator.settleWithdrawal(
                    GatewayVenue.TRADER_ACCOUNT, asked.get("id").asLong(), true, day, "out-1"));
            venue.done(venue.operator.bookDeposit(GatewayVenue.TRADER_ACCOUNT, Currency.USD, 500_000_000, day, "in-1"));
            venue.awaitGateway();

            JsonNode withdrawals = client.result("private/get_withdrawals", "{\"currency\":\"USD\"}");
            assertThat(withdrawals.get("data").findValuesAsString("state")).containsExactly("cancelled", "completed");
            JsonNode deposits = client.result("private/get_deposits", "{\"currency\":\"USD\",\"count\":1}");
            assertThat(deposits.get("count").asInt()).isEqualTo(2);
            assertThat(deposits.get("data").findValuesAsString("transaction_id"))
                    .containsExactly("in-1");
            assertThat(cash(client)).isEqualTo("60500");

            client.signIn(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET);
            assertThat(client.error("private/withdraw", WITHDRAW.formatted("1")).toString())
                    .contains("wallet:read_write");
        }
    }

    private static String cash(TestClient client) {
        return client.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                .get("balance")
                .decimalValue()
                .stripTrailingZeros()
                .toPlainString();
    }
}
