package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.acceptance.process.InstalledVenue.Client;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A new venue to which only German VAT is added. Its providers ask 2.975, which is 2.50 net. */
@Tag("long")
class NetOfTaxTest extends PriceStoryBase {
    private static final String FRENCH = "FR32123456789";
    private static final int NODES_PER_PROVIDER = 4;

    /** They fill the three providers in order, and give the index of rents its ten votes. */
    private static final int RENTERS = 3 * NODES_PER_PROVIDER;

    @Test
    void vatReachesOnlyTheBills() throws IOException {
        openGermanVenue();
        Client investor = customer();
        Client provider = provider("2.975", NODES_PER_PROVIDER);
        allowFinance(investor);
        allowFinance(provider);
        provider("2.975", NODES_PER_PROVIDER);
        register(provider("2.975", NODES_PER_PROVIDER), "DE", "DE222222222");
        List<Client> renters =
                IntStream.range(0, RENTERS).mapToObj(_ -> customer()).toList();
        Client officer = venue.client(0, "compliance");
        IntStream.rangeClosed(1, accounts).forEach(account -> approve(officer, account));
        Client german = renters.get(0);
        Client french = renters.getLast();
        register(german, "DE", "DE111111111");
        register(french, "FR", FRENCH);
        moveTo(1, "09:00");
        for (Client renter : renters) {
            clusters.forEach(SimulatedCluster::heartbeat);
            call(
                    renter,
                    "private/grid.rent",
                    "'model': 'H100', 'gpus': 8, 'hours': 8, 'request_id': 'r', 'max_price': 2.975");
        }
        // A simulated cluster reports a lease only from when it learns of it.
        Poll.slowlyUntil("all leases run from their first second", () -> {
            clusters.forEach(SimulatedCluster::tick);
            return clusters.stream()
                            .mapToInt(cluster -> cluster.plan().leases().size())
                            .sum()
                    == RENTERS;
        });
        moveTo(1, "09:01");
        sellRent(provider, investor);
        moveTo(1, "18:00");
        moveTo(1, "20:30");
        Poll.slowlyUntil("the index of rents is printed", () -> prints().contains(",H100-RENT,"));
        assertThat(prints()).contains(",H100-RENT,2.500000,");
        moveTo(2, "03:00");

        Poll.slowlyUntil("all leases are settled", () -> renters.stream()
                .allMatch(renter -> leaseAmount(renter, "held").signum() == 0));
        assertThat(leaseAmount(german, "billed")).as("64 hours with VAT").isEqualByComparingTo("190.40");
        assertThat(leaseAmount(french, "billed")).isEqualByComparingTo("160");
        assertThat(call(investor, "private/grid.get_fleet", "").get("earned").decimalValue())
                .as("escrow pays all of the sold rent")
                .isEqualByComparingTo("156");
        register(german, "FR", FRENCH);
        assertThat(call(german, "private/grid.issue_open_papers", "").toString())
                .contains("DE111111111", "30.40")
                .doesNotContain(FRENCH);
        payProviderTax();
    }

    private void openGermanVenue() throws IOException {
        venue = InstalledVenue.ofCheckout(folder);
        venue.init("--start 2026-08-31T09:00:00Z");
        Files.writeString(folder.resolve("v/venue.conf"), """
                vat { role = principal, country = DE, rate = 0.19 }
                vat.seller { name = Venue, address = Berlin, tax-id = DE123456789 }
                """, StandardOpenOption.APPEND);
        writePrices();
        venue.up();
        agents = new HttpRpc(venue.url());
    }

    /** The last provider has the French buyer, and charges the venue 19 % of 156. Its other buyers' commissions pay none of that. */
    private void payProviderTax() {
        String list = "venue books provider-tax list --dir DIR";
        assertThat(venue.succeed(list)).contains("account 4 is owed 29.64");
        assertThat(venue.succeed("venue books provider-tax pay 4 --amount 20 --reference VAT-1 --dir DIR"))
                .contains("account 4 is owed 9.64");
        assertThat(venue.succeed(list)).contains("account 4 is owed 9.64");
    }

    /** Sells the net rent of one lease, less the commission of 2.5 %. */
    private void sellRent(Client provider, Client investor) {
        JsonNode leaseId = call(provider, "private/grid.get_sales", "").findValue("lease_id");
        JsonNode signed = call(provider, "private/grid.get_lease_statement", "'lease_id': %s", leaseId);
        assertThat(signed.get("statement").asString()).contains("\"unpaid_micros\":156000000");
        JsonNode offer = call(
                provider,
                "private/finance.offer_lease_receivable",
                "'request_id': 's', 'terms': {'lease': %s, 'face': 156}",
                signed);

        call(investor, "private/finance.buy_lease_receivable", "'request_id': 'b', 'id': %s", offer.findValue("id"));
        moveTo(1, "09:10");
    }

    private static void allowFinance(Client party) {
        call(
                party,
                "private/calx.set_allowance",
                "'currency': 'USD', 'amount': 156, 'agent_id': %s",
                call(party, "public/finance.get_info", "").get("agent_id"));
    }

    private static BigDecimal leaseAmount(Client buyer, String field) {
        return call(buyer, "private/grid.get_leases", "").findValue(field).decimalValue();
    }

    private static void register(Client buyer, String country, String taxId) {
        call(
                buyer,
                "private/grid.set_billing_details",
                "'name': 'Firm', 'address': 'Main Street', 'country': '%s', 'tax_id': '%s'",
                country,
                taxId);
    }
}
