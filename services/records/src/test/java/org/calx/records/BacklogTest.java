package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.calx.service.store.Store;
import org.calx.testkit.venue.ToldExchange;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BacklogTest {
    private static final int KEPT_ORDERS = 64;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void aBacklogGivesTheSameRowsAsOneCommandAtATime(Engine engine) {
        try (RecordedVenue venue = new RecordedVenue(engine, folder);
                Store backlog = engine.open(folder);
                Store live = Store.sqlite(folder.resolve("live.db"))) {
            venue.trade(2_000);
            record(venue.exchange, backlog, false);
            record(venue.exchange, live, true);

            assertThat(rows(live, Tables.ORDERS)).hasSizeGreaterThan(2 * KEPT_ORDERS);
            for (Table table : Tables.EXPORTED) {
                assertThat(rows(backlog, table)).as(table.name()).isEqualTo(rows(live, table));
            }
        }
    }

    /** The same events come again, so every order id, trade id and event number is reused. */
    @ParameterizedTest
    @EnumSource
    void eventsThatReuseTheNumbersOfLostOnesAreRecordedOnce(Engine engine) {
        try (RecordedVenue venue = new RecordedVenue(engine, folder);
                Store rewound = engine.open(folder);
                Store whole = Store.sqlite(folder.resolve("whole.db"))) {
            venue.trade(300);
            long survived = venue.exchange.events();
            venue.trade(300);
            record(venue.exchange, whole, false);
            record(venue.exchange, rewound, false);

            rewound.transact(sql -> {
                LostRows.setAside(sql, Tiers.WITHOUT_FILES, survived);
                Recorder recorder = new Recorder(sql, survived);
                venue.exchange
                        .feed(0)
                        .poll(
                                (sequence, timestampNs, last, event) -> {
                                    if (sequence <= survived) {
                                        recorder.replay(sequence, timestampNs, last, event);
                                    } else {
                                        recorder.record(sql, sequence, timestampNs, last, event);
                                    }
                                },
                                Integer.MAX_VALUE);
                recorder.flush(sql);
                return null;
            });

            for (Table table : Tables.EXPORTED) {
                assertThat(rows(rewound, table)).as(table.name()).isEqualTo(rows(whole, table));
            }
            String volume = "SELECT SUM(volume) FROM candles";
            assertThat(number(rewound, volume)).isEqualTo(number(whole, volume));
            assertThat(number(rewound, "SELECT COUNT(*) FROM lost_rows WHERE source = 'trades'"))
                    .isPositive()
                    .isEqualTo(number(whole, "SELECT COUNT(*) FROM trades WHERE event_sequence > " + survived));
        }
    }

    private static long number(Store store, String query) {
        return store.transact(sql -> sql.number(query));
    }

    private static void record(ToldExchange exchange, Store store, boolean flushesEachCommand) {
        store.migrate("records", Schema.MIGRATIONS);
        store.transact(transaction -> {
            Recorder recorder = new Recorder(transaction, 0, KEPT_ORDERS);
            exchange.feed(0)
                    .poll(
                            (sequence, timestampNs, last, event) -> {
                                recorder.record(transaction, sequence, timestampNs, last, event);
                                if (last && flushesEachCommand) {
                                    recorder.flush(transaction);
                                }
                            },
                            Integer.MAX_VALUE);
            recorder.flush(transaction);
            return null;
        });
    }

    private static List<String> rows(Store store, Table table) {
        return store.transact(t -> t.query("SELECT " + table.names() + " FROM " + table.name(), table::read)).stream()
                .map(Arrays::toString)
                .sorted()
                .toList();
    }
}
