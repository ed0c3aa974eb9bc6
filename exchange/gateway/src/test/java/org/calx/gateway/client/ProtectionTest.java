package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** How users of the API cancel many orders and stop themselves. */
class ProtectionTest {
    private static final String DEC = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);

    @BeforeEach
    void signIn() {
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        client.result("private/buy", DEC + "2.40,\"label\":\"a\"}");
        client.result("private/buy", DEC + "2.41}");
        client.result("private/sell", DEC + "2.60,\"label\":\"a\"}");
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cancel_all | {\"side\":\"buy\"} | 2",
                "cancel_all | {\"side\":\"sell\",\"kind\":\"future\"} | 1",
                "cancel_all | {\"session_id\":\"77\"} | 0",
                "cancel_all_by_currency | {\"currency\":\"H100\",\"side\":\"buy\"} | 2",
                "cancel_all_by_currency | {\"currency\":\"usd\",\"kind\":\"combo\"} | 0",
                "cancel_all_by_instrument | {\"instrument_name\":\"H100-31DEC26\",\"side\":\"sell\"} | 1",
                "cancel_by_label | {\"label\":\"a\"} | 2",
                "cancel_by_label | {\"label\":\"a\",\"side\":\"buy\"} | 1"
            })
    void ordersAreCancelledByWhatTheyHaveInCommon(String method, String params, int cancelled) {
        assertThat(client.result("private/" + method, params).asInt()).isEqualTo(cancelled);
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(3 - cancelled);
    }

    @Test
    void aSideThatIsNoneIsRefused() {
        JsonNode error = client.error("private/cancel_all", "{\"side\":\"long\"}");
        assertThat(error.get("data").get("param").asString()).isEqualTo("side");
    }

    @Test
    void anAccountStopsItselfAndGoesOn() {
        JsonNode stopped = client.result("private/calx.set_kill_switch", "{\"pulled\":true}");
        assertThat(stopped.get("by_account").asBoolean()).isTrue();
        assertThat(client.result("private/get_open_orders", "{}")).isEmpty();
        JsonNode refused = client.error("private/buy", DEC + "2.40}");
        assertThat(refused.get("message").asString()).isEqualTo("kill_switch");
        assertThat(client.result("private/calx.get_kill_switch", "{}")).isEqualTo(stopped);

        client.result("private/calx.set_kill_switch", "{\"pulled\":false}");
        client.result("private/buy", DEC + "2.40}");
        JsonNode error = client.error("private/calx.set_kill_switch", "{}");
        assertThat(error.get("data").get("param").asString()).isEqualTo("pulled");
    }

    @Test
    void aBlockIsVerifiedAndCleared() {
        venue.offerBlocks();
        String trade = "{\"nonce\":\"lunch\",\"role\":\"maker\",\"timestamp\":1,\"trades\":[{\"direction\":\"buy\","
                + "\"instrument_name\":\"H100-31DEC26\",\"price\":2.52,\"amount\":%d}]%s}";
        JsonNode small = client.error("private/verify_block_trade", trade.formatted(9, ""));
        assertThat(small.get("message").asString()).isEqualTo("block_too_small");
        String signature = client.result("private/verify_block_trade", trade.formatted(12, ""))
                .get("signature")
                .asString();
        JsonNode pending = client.result("private/get_pending_block_trades", "{}");
        assertThat(pending.at("/0/signature").asString()).isEqualTo(signature);
        String own = trade.formatted(12, ",\"counterparty_signature\":\"" + signature + "\"");
        assertThat(client.error("private/execute_block_trade", own)
                        .get("message")
                        .asString())
                .isEqualTo("unknown_block");

        venue.confirmBlock(Long.parseLong(signature), new BlockTerms(1, BlockKind.BLOCK, Side.BUY, 252, 12), "lunch");
        // What the gateway answers of a later command, it knows of this one too.
        client.result("private/cancel_all", "{}");
        JsonNode cleared = client.result("private/get_last_block_trades_by_currency", "{\"currency\":\"H100\"}");
        assertThat(cleared.at("/0/trades/0/amount").asInt()).isEqualTo(12);
        JsonNode published = client.result("public/calx.get_block_trades", "{\"currency\":\"H100\"}");
        assertThat(published.at("/0/kind").asString()).isEqualTo("block");
        assertThat(published.at("/0/trades").toString())
                .isEqualTo("[{\"instrument_name\":\"H100-31DEC26\",\"price\":2.52,\"amount\":12}]");
        JsonNode log = client.result(
                "private/get_transaction_log",
                "{\"currency\":\"USD\",\"start_timestamp\":0,\"end_timestamp\":99999999999999}");
        assertThat(log.at("/logs/0/commission").asInt()).isEqualTo(18);
    }

    @Test
    void aSwapNamesItsMonths() {
        venue.offerBlocks();
        String swap = "{\"nonce\":\"fleet\",\"role\":\"maker\",\"swap_months\":%d,\"trades\":[{\"direction\":\"buy\","
                + "\"instrument_name\":\"H100-31DEC26\",\"price\":2.52,\"amount\":12}]}";
        JsonNode tooLong = client.error("private/verify_block_trade", swap.formatted(24));
        assertThat(tooLong.at("/data/reason").asString()).isEqualTo("UNKNOWN_INSTRUMENT");
        // A trade in the book, so that trades and blocks are not numbered alike.
        venue.makerOrder(Side.BUY, 251, 1);
        String signature = client.result("private/verify_block_trade", swap.formatted(1))
                .get("signature")
                .asString();
        JsonNode pending = client.result("private/get_pending_block_trades", "{}");
        assertThat(pending.at("/0/trades/0/swap_months").asInt()).isEqualTo(1);

        BlockTerms terms = new BlockTerms(1, BlockKind.SWAP, Side.BUY, 252, 12, 1);
        venue.confirmBlock(Long.parseLong(signature), terms, "fleet");
        client.result("private/cancel_all", "{}");
        JsonNode cleared = client.result("private/get_last_block_trades_by_currency", "{\"currency\":\"H100\"}");
        assertThat(cleared.at("/0/trades")).hasSize(1);
        assertThat(client.result("private/get_block_trade", "{\"id\":" + cleared.at("/0/id") + "}"))
                .isEqualTo(cleared.get(0));
        assertThat(cleared.at("/0/trades/0/block_trade_id")).isEqualTo(cleared.at("/0/id"));
        assertThat(cleared.at("/0/signature").asString()).isEqualTo(signature);
    }

    @Test
    void everybodyIsAskedForPrices() {
        String asked = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":20,\"side\":\"buy\"}";
        String id = client.result("private/calx.request_quote", asked)
                .get("request_id")
                .asString();
        JsonNode standing = client.result("public/calx.get_quote_requests", "{}");
        assertThat(standing.at("/0/request_id").asString()).isEqualTo(id);
        assertThat(standing.at("/0/side").asString()).isEqualTo("buy");
        assertThat(standing.get(0).has("requester")).isFalse();
    }
}
