package org.calx.grid.job.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.SELLER;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.calx.grid.InstanceHost;
import org.calx.grid.Market;
import org.calx.grid.api.Tasks.VolumeName;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.cli.Terminal;
import org.calx.grid.cli.VolumeCommands;
import org.calx.grid.client.DataLink;
import org.calx.grid.service.GridService;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.service.method.Caller;
import org.calx.service.method.DataHandler;
import org.calx.service.method.NoParams;
import org.calx.service.money.journal.JournalApi.EntryPage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Storage above a free quota of 1 MiB, at 0.01 for a GB and an hour. The market opens at noon. */
class PaidStorageTest {
    private static final BigDecimal PRICE = new BigDecimal("7.30");

    @TempDir
    Path folder;

    private Market market;

    @BeforeEach
    void open() throws IOException {
        market =
                new Market(folder, "limits { paying.storage = 1m, unfunded.storage = 1m }\nstorage-price = 7.30", true);
        market.venue.done(market.venue.operator.registerApiKey(new ApiKey("key", ALICE, ApiKey.TRADE)));
        market.work();
        Files.write(folder.resolve("model"), new byte[2 << 20]);
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    void anAcceptedPriceRaisesTheQuotaAndEachBegunGbIsChargedOnce() throws IOException {
        assertThatThrownBy(this::put).hasMessageContaining("at most 1 MiB");
        assertThatThrownBy(() -> setLimit(3, BigDecimal.ONE)).hasMessageContaining("must be the present price, 7.3");
        assertThatThrownBy(() -> setLimit(20_000, PRICE)).hasMessageContaining("needs cash and allowance of 146000");
        assertThat(setLimit(3, PRICE).limitBytes()).isEqualTo(3_000_000_000L + (1 << 20));
        market.restart();
        market.skip(1);
        put();
        assertThatThrownBy(() -> setLimit(0, PRICE)).hasMessageContaining("delete files first");
        long beforeMicros = cashMicros();

        passHours(12);
        assertThat(beforeMicros - cashMicros()).isBetween(120_000L, 120_010L);
        JsonNode rows = market.call(ALICE, "get_bill", Map.of(), JsonNode.class).get("rows");
        assertThat(rows.findValuesAsString("ServiceName")).containsExactly("Stored files");
        assertThat(rows.get(0).get("BilledCost").asString()).startsWith("0.12");
        assertThat(market.call(ALICE, "get_monthly_costs", Map.of(), JsonNode.class)
                        .toString())
                .contains("Stored files");

        market.call(ALICE, "delete_volume", new VolumeName("data"), String.class);
        assertThat(setLimit(0, PRICE).limitBytes()).isEqualTo(1 << 20);
        passHours(24);
        assertThat(beforeMicros - cashMicros()).isBetween(120_000L, 120_010L);
    }

    @Test
    void aDayIsNotChargedAgainAfterTheStoreHasLostItsCharge() throws IOException {
        setLimit(1, PRICE);
        put();
        long beforeMicros = cashMicros();
        passHours(11);

        market.loseCommitsOf(() -> passHours(1));
        passHours(2);

        assertThat(beforeMicros - cashMicros()).isEqualTo(120_000);
    }

    @Test
    void aLostPaymentIsNamedAfterItsAccountAndShowsAmongItsEntries() throws IOException {
        setLimit(1, PRICE);
        put();
        passHours(11);

        market.loseCommitsOf(() -> passHours(1));
        passHours(1);

        assertThat(market.unlisted("get_open_items", Map.of()).findValuesAsString("deal"))
                .containsExactly("account " + ALICE);
        assertThat(lostAmounts(ALICE, "account")).isNotEmpty().allMatch("0.12"::equals);
        assertThat(lostAmounts(ALICE, "bond")).isEmpty();
    }

    @Test
    void lostPaymentsForStorageAndABondShowInTheirOwnJournals() throws IOException {
        setLimit(1, PRICE);
        put();
        market.cluster(SELLER, 1, "2.00", 0);
        market.allow(SELLER, 1_000);
        passHours(11);

        market.loseCommitsOf(() -> {
            passHours(1);
            market.call(SELLER, "set_bond", Map.of("amount", 50), JsonNode.class);
        });
        passHours(1);

        assertThat(lostAmounts(ALICE, "account")).isNotEmpty().allMatch("0.12"::equals);
        assertThat(lostAmounts(SELLER, "bond")).containsExactly("50");
        assertThat(lostAmounts(SELLER, "account")).isEmpty();
    }

    private List<String> lostAmounts(int accountId, String kind) {
        return market.call(accountId, "get_entries", Map.of("kind", kind), EntryPage.class).entries().stream()
                .filter(entry -> entry.lost().isPresent())
                .flatMap(entry -> entry.legs().stream())
                .map(leg -> leg.amount().stripTrailingZeros().toPlainString())
                .toList();
    }

    @Test
    void anAccountThatStopsPayingGetsTwoNoticesBeforeItsVolumeGoes() {
        setLimit(1, PRICE);
        put();
        market.allow(ALICE, 0);
        passHours(13);
        assertThat(InstanceHost.notices(market, "standing")).containsExactly("volumes_expiring");
        assertThat(storage().limitBytes()).isEqualTo(1 << 20);

        market.allow(ALICE, 1);
        market.work();
        market.skip(60);
        assertThat(storage().paid().orElseThrow().isUnpaid()).isFalse();
        passHours(1);
        market.venue.done(market.venue.operator.withdraw(ALICE, Currency.USD, cashMicros()));
        passHours(1);
        assertThat(InstanceHost.notices(market, "standing")).containsExactly("volumes_expiring");

        assertThat(noticesAfterDays(23)).containsExactly("volumes_expiring");
        assertThat(noticesAfterDays(6)).isEmpty();
        assertThat(storage().volumeBytes()).isGreaterThan(2 << 20);
        assertThat(noticesAfterDays(1)).containsExactly("volumes_deleted");
        assertThat(storage().volumeBytes()).isZero();
    }

    private List<String> noticesAfterDays(int days) {
        market.skip(days * 24 * Market.HOUR);
        market.work();
        return InstanceHost.notices(market, "standing");
    }

    private void passHours(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            market.skip(Market.HOUR);
            market.work();
        }
    }

    private long cashMicros() {
        market.work();
        return ((GridService) market.grid.service).grid.cardCredit.cashMicros(ALICE);
    }

    private StorageView storage() {
        return market.call(ALICE, "get_storage", new NoParams(), StorageView.class);
    }

    private StorageView setLimit(long maxGb, BigDecimal price) {
        return market.call(ALICE, "set_storage_limit", Map.of("max_gb", maxGb, "price", price), StorageView.class);
    }

    private void put() {
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        Terminal terminal = new Terminal(quiet, quiet, InputStream.nullInputStream(), false, true);
        new VolumeCommands(market.as(Caller.account(ALICE, "key")), this::exchange, () -> {}, terminal, "data")
                .put(folder.resolve("model"), "", false);
    }

    private DataLink.Answer exchange(String path, String ticket, byte[] body) {
        try {
            DataHandler.Reply reply = market.grid
                    .api
                    .data()
                    .handle(
                            body == null ? "GET" : "PUT",
                            path,
                            ticket,
                            new ByteArrayInputStream(body == null ? new byte[0] : body));
            try (InputStream in = reply.body()) {
                return new DataLink.Answer(reply.status(), in.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
