package org.calx.acceptance.simulator.venue.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.rent.GridAmounts;
import org.calx.acceptance.simulator.venue.rent.StoredBytes;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.client.Archives;
import org.calx.grid.money.journal.GridEntryType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A customer of a whole venue with VAT pays for files above a small free quota, under the checks of amounts, bills and tax. */
class StoredBytesTest {
    @TempDir
    Path folder;

    @Test
    void theChecksJudgeChargesForStoredFiles() {
        Setup setup = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new Setup(
                        seed, 4, new Setup.Choices(false, false, LocalDate.of(2026, 8, 30), "short", false), folder))
                .filter(each -> "agent".equals(TaxArea.role(each)))
                .findFirst()
                .orElseThrow();
        setup.setPrices((_, _) -> new BigDecimal("2.50"));
        TaxArea tax = new TaxArea();
        tax.configure(setup);
        Archivists.configure(setup);
        setup.addSetting("services.grid.storage-price = 73");
        Journal journal = new Journal(_ -> {});
        World world = new World(setup, setup.create(), journal, List.of());
        try (var _ = world.venue()) {
            Customer customer = world.openAccount("archivist", Set.of());
            world.bank().deposit(customer, BigDecimal.valueOf(1_000));
            customer.allow("grid", BigDecimal.valueOf(1_000));
            Scene scene = new Scene(world);
            world.watch(List.of(scene.store, new GridAmounts(world, scene.store)));
            world.watch(tax.open(world));
            world.entries().start();
            world.venue().runFor(Duration.ofSeconds(5));
            customer.api().call("private/grid.set_storage_limit", "'max_gb': 2, 'price': 73");
            JsonNode opened = customer.api().call("private/grid.open_volume", "'name': 'data', 'use': 'put'");
            String archive = world.venue().run(() -> upload(customer, opened));
            customer.api()
                    .call("private/grid.save_volume", "'name': 'data', 'base_version': 0, 'archive': '%s'", archive);

            for (int day = 0; day < setup.days(); day++) {
                world.advanceTo(setup.endOfDay(day));
                world.venue().runFor(Duration.ofSeconds(5));
                world.check(Check::daily);
            }
            new Bills(scene).checkPapers(customer);

            assertThat(journal.violations()).isEmpty();
            assertThat(journal.errors()).isEmpty();
            assertThat(journal.tally()
                            .counts()
                            .get(JournalFeed.checkName(GridEntryType.STORAGE))
                            .judged())
                    .isGreaterThan(2);
            assertThat(customer.money("equity")).isLessThan(BigDecimal.valueOf(1_000));
        }
    }

    private static String upload(Customer customer, JsonNode opened) {
        try {
            return new Archives(customer.api().with(() -> opened.get("ticket").asString()), () -> {}, _ -> {}, 1)
                    .upload(new ByteArrayInputStream(new byte[StoredBytes.FREE_BYTES + 1]));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
