package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.Currency;
import org.calx.model.SenderRole;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.facts.AccountFacts;
import org.calx.service.facts.AccountFacts.Movements;
import org.calx.service.facts.PaymentLinks.Link;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.testkit.process.Poll;
import org.calx.testkit.service.FactOwner;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two accounts pay each other the same amount under the same reference, so only ids tell the payments apart. */
class ServicePaymentsTest {
    private static final int GATEWAY = 12;
    private static final int GRID = 31;
    private static final long MICROS = 5_000_000;
    private static final long LEASE = 7;
    private static final List<String> PARTIES =
            List.of("hold 1 0", "hold 2 0", "payment 1 2", "payment 2 1", "release 1 1");

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void theExportWaitsForAServiceThatIsDown(Engine engine) throws IOException, SQLException {
        try (RecordedVenue venue = new RecordedVenue(engine, folder);
                FactOwner grid = new FactOwner(new AccountFacts("grid").links(), ServicePaymentsTest::links)) {
            grid.setActive(false);
            venue.config = "grid-sender = " + GRID + "\n" + grid.grant(folder);
            pay(venue);
            LocalDate day = LocalDate.ofEpochDay(
                    Duration.ofNanos(venue.exchange.nowNs()).toDays());
            venue.exchange.pass(Duration.ofDays(1).toNanos());
            venue.trade(20);
            Path file = folder.resolve("export/service_payments/date=" + day + "/part-0.parquet");

            await(venue, "the day is marked", () -> Files.exists(folder.resolve("export/_done/" + day)));
            assertThat(file).doesNotExist();
            await(
                    venue,
                    "the outage is a problem",
                    () -> venue.runtime.problems().toString().contains("wait for their purpose"));
            grid.setActive(true);
            await(venue, "the payments are exported", () -> Files.exists(file));

            try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                    Statement statement = duck.createStatement();
                    ResultSet row = statement.executeQuery("SELECT COUNT(*), SUM(amount) FROM read_parquet('" + file
                            + "') WHERE payment_id = event_sequence AND business_date IS NOT NULL"
                            + " AND service = 'grid' AND purpose = 'usage' AND subject = 'lease' AND subject_id = 7")) {
                row.next();
                assertThat(row.getLong(1)).isEqualTo(PARTIES.size());
                assertThat(row.getBigDecimal(2)).isEqualByComparingTo("30");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theMigrationFindsTheSameParties(Engine engine) {
        try (RecordedVenue venue = new RecordedVenue(engine, folder)) {
            pay(venue);
            try (Store store = engine.open(folder)) {
                assertThat(store.transact(ServicePaymentsTest::parties)).isEqualTo(PARTIES);
                store.transact(sql -> sql.update("DROP TABLE service_payments"));
                store.migrate("again", List.of(ServicePayments.MIGRATION));
                assertThat(store.transact(ServicePaymentsTest::parties)).isEqualTo(PARTIES);
            }
        }
    }

    /** Numbers each payment by its event, so that an answer in the wrong row shows. */
    private static List<Link> links(Movements question) {
        return question.movements().stream()
                .map(each -> new Link(
                        Optional.of(each.event()),
                        PaymentPurpose.of("usage", "lease", each.move().reference()),
                        List.of()))
                .toList();
    }

    private static List<String> parties(Transaction sql) {
        return sql.query(
                "SELECT p.kind, payer_account_id, payee_account_id FROM service_payments p"
                        + " JOIN journal j ON j.event_sequence = p.event_sequence AND j.amount_micros = p.amount_micros"
                        + " ORDER BY p.event_sequence",
                row -> row.getString(1) + " " + row.getInt(2) + " " + row.getInt(3));
    }

    private static void pay(RecordedVenue venue) {
        venue.restart();
        venue.must(operator -> operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        venue.must(operator -> operator.registerSender(GRID, SenderRole.SERVICE, 0));
        ExchangeClient gateway = venue.client(GATEWAY, null, venue.recentEvent());
        ExchangeClient grid = venue.client(GRID, null, venue.recentEvent());
        accept(gateway, gateway.setAllowance(1, GRID, 2 * MICROS, Currency.USD));
        accept(gateway, gateway.setAllowance(2, GRID, MICROS, Currency.USD));
        accept(grid, grid.holdFunds(1, 2 * MICROS, Currency.USD, LEASE));
        accept(grid, grid.holdFunds(2, MICROS, Currency.USD, LEASE));
        accept(grid, grid.payFunds(1, 2, MICROS, Currency.USD, LEASE));
        accept(grid, grid.payFunds(2, 1, MICROS, Currency.USD, LEASE));
        accept(grid, grid.releaseFunds(1, MICROS, Currency.USD, LEASE));
        venue.catchUp();
    }

    private static void accept(ExchangeClient client, CompletableFuture<CommandOutcome> outcome) {
        while (!outcome.isDone()) {
            client.poll();
        }
        assertThat(outcome.join().accepted()).isTrue();
    }

    private static void await(RecordedVenue venue, String description, BooleanSupplier condition) {
        Poll.until(description, () -> {
            venue.pass(Duration.ZERO);
            return condition.getAsBoolean();
        });
    }
}
