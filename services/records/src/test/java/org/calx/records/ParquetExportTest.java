package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The daily export as DuckDB reads it, against the events. */
class ParquetExportTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void duckDbReadsEachFinishedDay(Engine engine) throws SQLException {
        try (RecordedVenue venue = new RecordedVenue(engine, folder);
                Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
            venue.config = "tiers = " + (engine == Engine.SQLITE);
            venue.restart();
            LocalDate last = null;
            for (int day = 0; day < 2; day++) {
                venue.trade(300);
                last = LocalDate.ofEpochDay(
                        Duration.ofNanos(venue.exchange.nowNs()).toDays());
                venue.exchange.pass(Duration.ofDays(1).toNanos());
            }
            List<ExchangeEvent.Trade> trades = HistoryTest.events(venue, ExchangeEvent.Trade.class);
            List<ExchangeEvent.Posted> entries = HistoryTest.events(venue, ExchangeEvent.Posted.class);
            venue.trade(100);
            Path mark = folder.resolve("export/_done/" + last);
            Poll.until("the second day is exported", () -> {
                venue.work();
                return Files.exists(mark);
            });

            assertThat(column(
                            duck,
                            "SELECT trade_id || ' ' || price || ' ' || amount FROM %s ORDER BY trade_id",
                            "trades"))
                    .isNotEmpty()
                    .isEqualTo(trades.stream()
                            .map(trade -> trade.tradeId() + " "
                                    + BigDecimal.valueOf(trade.priceTicks(), 2).setScale(6) + " "
                                    + trade.quantityLots())
                            .toList());
            assertThat(column(duck, "SELECT SUM(amount) FROM %s", "journal"))
                    .containsExactly(BigDecimal.valueOf(
                                    entries.stream()
                                            .mapToLong(ExchangeEvent.Posted::amountMicros)
                                            .sum(),
                                    6)
                            .toString());
            assertThat(column(
                            duck,
                            "SELECT DISTINCT date || ' ' || CAST(timestamp AS DATE) FROM %s ORDER BY 1",
                            "orders"))
                    .containsExactly(last.minusDays(1) + " " + last.minusDays(1), last + " " + last);
            assertThat(column(duck, "SELECT DISTINCT order_state FROM %s WHERE cancel_reason IS NULL", "orders"))
                    .containsExactly("filled");
            for (Table table : Tables.EXPORTED) {
                assertThat(column(duck, "SELECT COUNT(t) > 0 FROM %s t", table.name()))
                        .as(table.name())
                        .containsExactly("true");
            }
        }
    }

    private List<String> column(Connection duck, String sql, String table) throws SQLException {
        String files =
                "read_parquet('" + folder.resolve("export/" + table) + "/*/*.parquet', hive_partitioning = true)";
        try (Statement statement = duck.createStatement();
                ResultSet row = statement.executeQuery(sql.formatted(files))) {
            List<String> values = new ArrayList<>();
            while (row.next()) {
                values.add(row.getString(1));
            }
            return values;
        }
    }
}
