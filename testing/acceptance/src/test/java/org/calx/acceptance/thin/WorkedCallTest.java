package org.calx.acceptance.thin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.report.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Plays the rulebook's margin call and default on the venue of {@code calx init}, and finds each amount on their pages. */
class WorkedCallTest {
    private static final Path RULEBOOK = Path.of("..", "..", "docs", "rulebook");
    private static final String MONTH = "H100-30SEP26";

    private SimulatedVenue venue;

    @AfterEach
    void close() {
        venue.close();
    }

    @Test
    void theCallAndTheDefaultAreAsWritten(@TempDir Path temp) throws IOException {
        venue = SimulatedVenue.create(
                Seeds.get(), temp.resolve("v"), Instant.parse("2026-08-05T12:00:00Z"), "--with", "risk");
        Client seller = customer(1, 7_015);
        Client lab = customer(2, 20_000);
        operate("default", "capital", "--amount", 2_000, "--currency", "USD");
        fix("2.50");
        String order = "'instrument_name': '" + MONTH + "', 'amount': 10, 'price': 2.50";
        lab.call("private/buy", order);
        seller.call("private/sell", order);
        JsonNode before = summary(seller);
        BigDecimal labsStart = equity(lab);

        fix("3.00");
        advanceTo("2026-08-06T10:00:00Z");
        JsonNode after = summary(seller);
        for (String field : List.of("equity", "initial_margin", "maintenance_margin", "available_funds")) {
            assertRow(
                    "margin.md",
                    "`" + field + "`",
                    before.get(field).decimalValue(),
                    after.get(field).decimalValue());
        }
        assertRow(
                "margin.md",
                "`margin_call`",
                after.requiredAt("/margin_call/amount").decimalValue());

        fix("4.00");
        advanceTo("2026-08-07T10:00:00Z");
        assertRow("clearing.md", "Its debt", equity(seller).negate());
        BigDecimal labsPeak = equity(lab);
        assertRow("clearing.md", "The seller's loss", labsPeak.subtract(labsStart));
        operate("close-out", "tear-up", "--account", 1, "--instrument", MONTH);
        operate("default", "close", "--account", 1, "--currency", "USD");
        assertThat(equity(seller)).isZero();
        assertRow("clearing.md", "The lab gives up", labsPeak.subtract(equity(lab)));
        assertRow("clearing.md", "The lab keeps", equity(lab).subtract(labsStart));
    }

    @Test
    void theWithdrawalAndTheLiquidationAreAsWritten(@TempDir Path temp) throws IOException {
        Client buyer = buyerOfHundredLots(temp, 67_000);
        assertThat(Files.readString(RULEBOOK.resolve("payments.md")))
                .contains("deposits 67,000", "can withdraw " + amount(buyer, "available_funds"));

        fix("1.90");
        String before = amount(buyer, "equity") + " against " + amount(buyer, "maintenance_margin");
        customer(3, 100_000).call("private/buy", "'instrument_name': '" + MONTH + "', 'amount': 50, 'price': 1.89");
        advanceTo("2026-08-05T14:10:00Z");
        venue.runFor(Duration.ofSeconds(21));
        String after = amount(buyer, "equity") + " against " + amount(buyer, "maintenance_margin");
        assertThat(Files.readString(RULEBOOK.resolve("clearing.md")))
                .contains("deposits 67,000", "is now " + before, "leaves " + after);
    }

    /** {@code WorkedDefaultsTest} plays the auction itself, from the same debt. */
    @Test
    void theAuctionedAccountOwesWhatIsWritten(@TempDir Path temp) throws IOException {
        Client dora = buyerOfHundredLots(temp, 68_800);
        fix("1.50");
        assertThat(Files.readString(RULEBOOK.resolveSibling("reference/clearing.md")))
                .contains(
                        "deposits 68,800",
                        "At 1.50 her equity is " + amount(dora, "equity").replace(".00", "."));
    }

    private Client buyerOfHundredLots(Path temp, int cash) throws IOException {
        venue = SimulatedVenue.create(
                Seeds.get(), temp.resolve("v"), Instant.parse("2026-08-05T12:00:00Z"), "--with", "risk");
        Client buyer = customer(1, cash);
        Client seller = customer(2, 100_000);
        fix("2.50");
        String order = "'instrument_name': '" + MONTH + "', 'amount': 100, 'price': 2.50";
        seller.call("private/sell", order);
        buyer.call("private/buy", order);
        return buyer;
    }

    private static String amount(Client customer, String field) {
        return String.format(Locale.ROOT, "%,.2f", summary(customer).get(field).decimalValue())
                .replace('-', '−');
    }

    /** The table row with this label ends with these amounts. */
    private static void assertRow(String page, String label, BigDecimal... amounts) throws IOException {
        StringBuilder cells = new StringBuilder("|");
        for (BigDecimal amount : amounts) {
            cells.append(String.format(Locale.ROOT, " %,.2f |", amount).replace('-', '−'));
        }
        assertThat(Files.readAllLines(RULEBOOK.resolve(page)))
                .filteredOn(line -> line.startsWith("| " + label))
                .singleElement()
                .asString()
                .endsWith(cells);
    }

    private Client customer(int accountId, int cash) {
        operate("account", "open", "--name", "customer" + accountId);
        operate("deposit", "--account", accountId, "--amount", cash);
        return venue.newKey(accountId, "read,trade");
    }

    private void fix(String price) {
        operate("fixing", "--product", "H100", "--price", price);
        venue.runFor(Duration.ofSeconds(21));
    }

    private void advanceTo(String time) {
        venue.advanceTo(Instant.parse(time));
        venue.settle();
    }

    private void operate(Object... arguments) {
        venue.operate(arguments).orThrow();
        venue.settle();
    }

    private static JsonNode summary(Client customer) {
        return customer.call("private/get_account_summary", "'currency': 'USD'");
    }

    private static BigDecimal equity(Client customer) {
        return summary(customer).get("equity").decimalValue();
    }
}
