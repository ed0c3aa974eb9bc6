package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.client.SigningKey;
import org.calx.api.event.EventReader;
import org.calx.model.Currency;
import org.calx.model.HaltSubject;
import org.calx.model.MarketPhase;
import org.calx.model.SenderRole;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How those who run the venue act and read through a gateway that is not trusted with it. */
class OperatorDoorTest {
    private static final int FIRST = 21;
    private static final int SECOND = 22;
    private static final HexFormat HEX = HexFormat.of();

    // Lengths in hexadecimal digits.
    private static final int SIGNATURE = 2 * 72;
    private static final int HEADER = 2 * 8;
    private static final int ENVELOPE = 2 * 16;

    private final SigningKey firstKey = SigningKey.generate();
    private final SigningKey secondKey = SigningKey.generate();
    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);
    private int epoch;

    @BeforeEach
    void appoint() {
        // The venue goes by signatures from the first key on, so the second is ordered by the first operator himself.
        venue.done(venue.operator.setOperatorKey(FIRST, SenderRole.OPERATOR, firstKey.publicKey()));
        venue.awaitGateway();
        operate(signed(FIRST, firstKey, by -> by.setOperatorKey(SECOND, SenderRole.OPERATOR, secondKey.publicKey())));
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    @Test
    void aHaltIsPassedOnAsItWasSignedAndExplained() {
        String halt = signed(FIRST, firstKey, by -> by.setMarketPhase(1, GatewayVenue.FIRST_DAY, MarketPhase.HALTED));
        String altered = halt.substring(0, halt.length() - 1) + (halt.endsWith("0") ? "1" : "0");
        String reason = "Prices are being checked";
        String signature = HEX.formatHex(firstKey.sign((halt + "\n" + reason).getBytes(StandardCharsets.UTF_8)));
        String explained = "{\"command\":\"%s\",\"reason\":\"%s\",\"reason_signature\":\"%s\"}";
        assertThat(refusal("{\"command\":\"" + altered + "\"}")).isEqualTo("signature_invalid");
        assertThat(refusal(explained.formatted(halt, "Nothing is wrong", signature)))
                .isEqualTo("signature_invalid");
        assertThat(refusal("{\"command\":\"00\"}")).isEqualTo("invalid_params");

        JsonNode done = client.result("public/calx.operate", explained.formatted(halt, reason, signature));
        JsonNode halted = client.result("public/calx.get_venue", "{}").at("/halts/COMPUTE");
        assertThat(halted.get("reason").asString()).isEqualTo(reason);
        assertThat(halted.get("since")).isEqualTo(done.get("timestamp"));

        operate(signed(SECOND, secondKey, by -> by.setMarketPhase(1, GatewayVenue.FIRST_DAY, MarketPhase.OPEN)));
        assertThat(client.result("public/calx.get_venue", "{}").get("halts")).isEmpty();
    }

    @Test
    void aContractIsHaltedAloneWithTheReasonThatTheExchangeKeeps() {
        operate(signed(
                FIRST, firstKey, by -> by.setHalt(HaltSubject.INSTRUMENT, 1, true, "Prices are being checked.")));
        JsonNode told = client.result("public/calx.get_venue", "{}");
        assertThat(told.at("/instrument_halts/" + GatewayVenue.SYMBOL + "/reason")
                        .asString())
                .isEqualTo("Prices are being checked.");
        assertThat(told.get("halts")).isEmpty();

        operate(signed(FIRST, firstKey, by -> by.setHalt(HaltSubject.INSTRUMENT, 1, false, "")));
        operate(signed(FIRST, firstKey, by -> by.setHalt(HaltSubject.MARKET, 1, true, "News is awaited.")));
        told = client.result("public/calx.get_venue", "{}");
        assertThat(told.get("instrument_halts")).isEmpty();
        assertThat(told.at("/halts/COMPUTE/reason").asString()).isEqualTo("News is awaited.");
    }

    @Test
    void whoRunsTheVenueSeesEverybodyAndWhatWaitsForHim() {
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        assertThat(client.error("private/calx.get_accounts", "{}")
                        .get("message")
                        .asString())
                .isEqualTo("authorization_required");
        String payment =
                signed(FIRST, firstKey, by -> by.withdraw(GatewayVenue.MAKER_ACCOUNT, Currency.USD, 5_000_000));
        long proposal = operate(payment).get("proposal_id").asLong();

        String signIn = signIn(secondKey, System.currentTimeMillis());
        assertThat(client.result("public/calx.sign_in_operator", signIn)
                        .get("sender_id")
                        .asInt())
                .isEqualTo(SECOND);
        assertThat(client.error("public/calx.sign_in_operator", signIn)
                        .get("message")
                        .asString())
                .isEqualTo("invalid_credentials");
        JsonNode waiting = client.result("private/calx.get_proposals", "{}").get(0);
        assertThat(waiting.get("proposal_id").asLong()).isEqualTo(proposal);
        // What he is shown is what the first one has signed, but for whose and which command it is.
        assertThat(waiting.get("command").asString())
                .hasSameSizeAs(payment.substring(SIGNATURE))
                .startsWith(payment.substring(SIGNATURE, SIGNATURE + HEADER))
                .endsWith(payment.substring(SIGNATURE + HEADER + ENVELOPE));
        assertThat(waiting.get("expires").asLong() - waiting.get("since").asLong())
                .isEqualTo(3_600_000);
        JsonNode accounts = client.result("private/calx.get_accounts", "{}");
        assertThat(accounts.at("/0/username").asString()).isEqualTo("maker");
        assertThat(accounts.at("/1/username").asString()).isEqualTo("trader");

        operate(signed(SECOND, secondKey, by -> by.withdraw(GatewayVenue.MAKER_ACCOUNT, Currency.USD, 5_000_000)));
        assertThat(client.result("private/calx.get_proposals", "{}")).isEmpty();
    }

    @Test
    void whoListsAMonthLearnsTheNextIdAndTheMonthsThatThereAre() {
        assertThat(client.error("private/calx.get_listings", "{}")
                        .get("message")
                        .asString())
                .isEqualTo("authorization_required");
        client.result("public/calx.sign_in_operator", signIn(firstKey, System.currentTimeMillis()));
        JsonNode listings = client.result("private/calx.get_listings", "{}");
        assertThat(listings.get("next_instrument_id").asInt()).isEqualTo(3);
        assertThat(listings.at("/products/0/product").asString()).isEqualTo("H100");
        JsonNode months = listings.at("/products/0/months");
        assertThat(months.findValuesAsString("month")).containsExactly("2026-12", "2027-01");
        assertThat(months.at("/1/contract_size").asInt()).isEqualTo(730);
        assertThat(months.at("/1/mark_price").decimalValue()).isEqualByComparingTo("2.5");
    }

    private JsonNode operate(String command) {
        return client.result("public/calx.operate", "{\"command\":\"" + command + "\"}");
    }

    private String refusal(String params) {
        return client.error("public/calx.operate", params).get("message").asString();
    }

    static String signIn(SigningKey key, long timestamp) {
        byte[] text = ("calx operator reads\n" + timestamp + "\nonce").getBytes(StandardCharsets.UTF_8);
        return "{\"public_key\":\"%s\",\"timestamp\":%d,\"nonce\":\"once\",\"signature\":\"%s\"}"
                .formatted(key.publicKey().hex(), timestamp, HEX.formatHex(key.sign(text)));
    }

    /** The bytes that a client of this sender would put into the log. */
    private String signed(int sender, SigningKey key, Consumer<ExchangeClient> order) {
        return signed(sender, ++epoch, key, order);
    }

    static String signed(int sender, int epoch, SigningKey key, Consumer<ExchangeClient> order) {
        String[] sent = new String[1];
        CommandLog log = (buffer, offset, length) -> {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            sent[0] = HEX.formatHex(bytes);
            return true;
        };
        try (ExchangeClient client = new SequencedClient(sender, epoch, key, log, new Silence())) {
            order.accept(client);
        }
        return sent[0];
    }

    private static final class Silence implements EventFeed {
        @Override
        public int poll(EventReader reader, int limit) {
            return 0;
        }

        @Override
        public void close() {}
    }
}
