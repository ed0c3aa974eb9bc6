package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import org.calx.grid.client.HttpRpc;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Poll;
import org.calx.testkit.service.MailServer;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.testkit.venue.InProcessVenue.Customer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What Home shows a hedger on a new venue. */
class HedgerHomeTest {
    @Test
    void showsFreeCashAfterStressMarginAndReportsATearUp(@TempDir Path temp) {
        Instant start = Instant.parse("2026-08-05T12:00:00Z");
        try (InProcessVenue venue = InProcessVenue.createAt(start, temp.resolve("venue"));
                HttpRpc seller = customer(venue, 1);
                HttpRpc buyer = customer(venue, 2)) {
            venue.operate("fixing", "--product", "H100", "--price", "2.50");
            venue.awaitDueWork();
            JsonNode order =
                    ApiJson.MAPPER.readTree("{\"instrument_name\":\"H100-30SEP26\",\"amount\":10,\"price\":2.5}");
            seller.call("private/sell", order);
            buyer.call("private/buy", order);
            venue.awaitDueWork();
            assertThat(balance(buyer).path("margin").asDouble(0)).isPositive();

            assertThat(balance(buyer).get("free").decimalValue())
                    .as("10,000 less 15 of fees and 35 % of 18,250")
                    .isEqualByComparingTo("3597.50");

            venue.operate("fixing", "--product", "H100", "--price", "4.00");
            venue.awaitDueWork();
            assertThat(balance(seller).get("equity").asDouble()).isNegative();
            venue.operate("close-out", "tear-up", "--account", 1, "--instrument", "H100-30SEP26");
            venue.awaitDueWork();
            assertThat(newest(buyer).path("state").asString("")).isEqualTo("close_out");
            assertThat(newest(buyer).get("subject").asString()).isEqualTo("H100-30SEP26");
        }
    }

    @Test
    void aMarginCallIsMailedThroughTheVenuesOneMailSection(@TempDir Path temp) throws IOException {
        String address = "seller@customer.example";
        try (MailServer mail = new MailServer();
                InProcessVenue venue = openWith(mail, temp.resolve("venue"));
                HttpRpc seller = customer(venue, 1);
                HttpRpc buyer = customer(venue, 2)) {
            JsonNode target = seller.call(
                    "private/home.add_target",
                    ApiJson.MAPPER.valueToTree(Map.of("channel", "email", "address", address)));
            String code = mail.take(address).text().replaceAll("(?s).*the code (\\w{8}).*", "$1");
            seller.call(
                    "private/home.confirm_target",
                    ApiJson.MAPPER.valueToTree(Map.of("target_id", target.get("target_id"), "code", code)));
            venue.operate("fixing", "--product", "H100", "--price", "2.50");
            venue.awaitDueWork();
            JsonNode order =
                    ApiJson.MAPPER.readTree("{\"instrument_name\":\"H100-30SEP26\",\"amount\":10,\"price\":2.5}");
            seller.call("private/sell", order);
            buyer.call("private/buy", order);

            venue.operate("fixing", "--product", "H100", "--price", "4.00");
            venue.awaitDueWork();
            assertThat(balance(seller).path("equity").asDouble(0)).isNegative();
            venue.operate("calls", "--give", 60);
            venue.operate("calls", "--account", 1);

            Poll.until("the call's mail", () -> mail.unread().stream()
                    .anyMatch(
                            each -> each.to().equals(address) && each.subject().startsWith("[Calx] Margin call:")));
        }
    }

    private static InProcessVenue openWith(MailServer mail, Path folder) throws IOException {
        Calx.output("init", folder, "--hours", "always", "--http", 0, "--start", "2026-08-05T12:00:00Z");
        Files.writeString(folder.resolve("venue.conf"), """
                page-url = "https://venue.example/"
                mail { server = "127.0.0.1:%d", from = "noreply@venue.example", security = none }
                """.formatted(mail.port()), StandardOpenOption.APPEND);
        return InProcessVenue.open(folder);
    }

    private static JsonNode newest(HttpRpc customer) {
        return customer.call("private/home.get_notifications", ApiJson.MAPPER.createObjectNode())
                .at("/notifications/0");
    }

    private static JsonNode balance(HttpRpc customer) {
        return customer.call("private/home.get_summary", ApiJson.MAPPER.createObjectNode())
                .at("/balances/0");
    }

    private static HttpRpc customer(InProcessVenue venue, int account) {
        Customer customer = venue.openAccount("customer" + account, 10_000, "read,trade,manage");
        return new HttpRpc(venue.url(), customer.clientId(), customer.clientSecret());
    }
}
