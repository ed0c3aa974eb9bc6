package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.history.HistoryPage;
import org.calx.gateway.history.HistoryQuery;
import org.calx.gateway.history.HistoryQuery.Subject;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.support.cold.ColdFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The oracle is SQLite, with every row in its tables. */
class TiersTest {
    private static final int KEPT_ORDERS = 16;
    private static final List<String> WORDS =
            List.of("trade", "maker", "close", "buy", "option", "h100-3days", "17", "140", "%", "open buy");

    @TempDir
    Path folder;

    private final Random random = new Random(RecordedVenue.SEED);
    private final List<Event> events = new ArrayList<>();

    private record Event(long sequence, long timestampNs, boolean lastOfCommand, ExchangeEvent event) {}

    @ParameterizedTest
    @EnumSource
    void everyAnswerIsTheSameWhereverTheRowsAre(Engine engine) {
        Tiers tiers = new Tiers(ColdFiles.in(folder.resolve("cold")));
        try (RecordedVenue venue = new RecordedVenue(engine, folder);
                Store plain = Store.sqlite(folder.resolve("plain.db"));
                Store packed = engine.open(folder)) {
            for (int round = 0; round < 20; round++) {
                venue.trade(40);
                HistoryTest.correctATrade(venue, random, round % 2 == 0 ? 5 : 100);
                venue.exchange.pass(random.nextLong(100_000_000_000L));
            }
            readEvents(venue);
            plain.migrate("records", Schema.MIGRATIONS);
            packed.migrate("records", Schema.MIGRATIONS);
            plain.transact(sql -> record(sql, new Recorder(sql, 0), 0, events.size()));
            recordInPieces(packed, tiers);

            plain.transact(expected -> packed.transact(actual -> compare(expected, actual, tiers)));

            long survived = commandEnd(events.size() * 9 / 10);
            for (Store store : List.of(plain, packed)) {
                store.transact(sql -> {
                    LostRows.setAside(sql, tiers, survived);
                    return null;
                });
            }
            plain.transact(expected -> packed.transact(actual -> compareRows(expected, actual, tiers)));
        }
    }

    @Test
    void closedDaysLeaveTheStoreAndADamagedFileIsNamed() throws IOException {
        try (RecordedVenue venue = new RecordedVenue(Engine.SQLITE, folder)) {
            venue.config = "export = off\n";
            venue.restart();
            venue.trade(200);
            venue.catchUp();
            venue.config += "tiers = true";
            venue.restart();
            venue.trade(200);
            venue.catchUp();
            assertThat(venue.number("SELECT COUNT(*) FROM runs")).isPositive();

            venue.exchange.pass(86_400_000_000_000L);
            venue.pass(Duration.ofMinutes(1));

            for (String rows : List.of("runs", "trades", "fills", "orders WHERE closed = 1")) {
                assertThat(venue.number("SELECT COUNT(*) FROM " + rows))
                        .as(rows)
                        .isZero();
            }
            assertThat(venue.number("SELECT SUM(trade_count) FROM segments"))
                    .isEqualTo(
                            HistoryTest.events(venue, ExchangeEvent.Trade.class).size());
            try (Stream<Path> files = Files.walk(folder.resolve("cold"))) {
                Path file =
                        files.filter(Files::isRegularFile).sorted().findFirst().orElseThrow();
                byte[] bytes = Files.readAllBytes(file);
                Tiers running = new Tiers(ColdFiles.in(folder.resolve("cold/records")));
                // The length and the format in the trailer, and the checksum of the list of blocks.
                for (int fromEnd = 1; fromEnd <= 3 * Integer.BYTES; fromEnd++) {
                    venue.store.transact(sql -> rows(sql, running, Tables.JOURNAL));
                    byte[] damaged = bytes.clone();
                    damaged[bytes.length - fromEnd] ^= Byte.MAX_VALUE;
                    Files.write(file, damaged);
                    assertThatThrownBy(() -> venue.store.transact(sql -> rows(sql, running, Tables.JOURNAL)))
                            .hasMessageContaining(file + " is damaged");
                    Files.write(file, bytes);
                }
                bytes[random.nextInt(bytes.length)] ^= 1;
                Files.write(file, bytes);
                Tiers tiers = new Tiers(ColdFiles.in(folder.resolve("cold/records")));

                assertThatThrownBy(() -> venue.store.transact(sql -> rows(sql, tiers, Tables.JOURNAL)))
                        .hasMessageContaining(file + " is damaged");
                assertThat(tiers.problem().orElseThrow().text()).contains(file.toString());
            }
        }
    }

    @Test
    void aLargeStatementIsCompressedOnceItIsFinalAndANewStoreStillGetsIt() throws IOException {
        Path day = Files.createDirectories(folder.resolve("statements/2027-01-15"));
        String large = "a trade\n".repeat(50_000);
        for (Path path : List.of(
                Files.writeString(day.resolve("1.zh.txt"), large),
                Files.writeString(day.resolve("2.txt"), "small"),
                day)) {
            Files.setLastModifiedTime(path, FileTime.fromMillis(1_000));
        }
        collect("first.db");
        collect("first.db");
        assertThat(day.toFile().list()).containsOnly("1.zh.txt", "2.txt");
        Files.writeString(Files.createDirectory(day.resolveSibling("totals")).resolve("2027-01-15.totals"), "");

        assertThat(collect("first.db")).isEqualTo(large);
        assertThat(day.toFile().list()).containsOnly("1.zh.txt.gz", "2.txt");
        assertThat(collect("second.db")).isEqualTo(large);
    }

    /** Lets a store look at the statements once. @return the Chinese one of account 1 */
    private String collect(String file) {
        Statements statements = new Statements(folder.resolve("statements"), true, () -> {});
        try (Store store = Store.sqlite(folder.resolve(file))) {
            store.migrate("records", Schema.MIGRATIONS);
            return store.transact(sql -> {
                statements.look(sql);
                while (statements.hasDue()) {
                    statements.copy(sql);
                }
                return Statements.read(sql, 1, LocalDate.of(2027, 1, 15), "zh")
                        .flatMap(StoredStatement::whole)
                        .orElseThrow();
            });
        }
    }

    @Test
    void aBlockGivesBackItsCells() {
        List<Supplier<Object>> columns = List.of(
                random::nextLong,
                () -> pick(Arrays.asList(null, Long.MIN_VALUE, Long.MAX_VALUE, 0L, -1L)),
                () -> null,
                () -> pick(Arrays.asList(null, "", "a", "ab", "结算", "结束", "\0", "x".repeat(random.nextInt(300)))),
                () -> "order-" + random.nextInt(1_000));
        for (int round = 0; round < 200; round++) {
            List<Object[]> rows = Stream.generate(
                            () -> columns.stream().map(Supplier::get).toArray())
                    .limit(1 + random.nextInt(40))
                    .toList();

            assertThat(RowBlock.decode(RowBlock.encode(rows))).containsExactlyElementsOf(rows);
            assertThat(RowBlock.decode(RowBlock.encode(rows), 3, "a"))
                    .containsExactlyElementsOf(
                            rows.stream().filter(row -> "a".equals(row[3])).toList());
        }
    }

    private void readEvents(RecordedVenue venue) {
        venue.exchange
                .feed(0)
                .poll(
                        (sequence, timestampNs, last, event) ->
                                events.add(new Event(sequence, timestampNs, last, event)),
                        Integer.MAX_VALUE);
    }

    /** The number of the first event from this one on that ends a command. */
    private int commandEnd(int sequence) {
        int end = Math.min(sequence, events.size());
        while (!events.get(end - 1).lastOfCommand) {
            end++;
        }
        return end;
    }

    private int record(Transaction sql, Recorder recorder, int after, int last) {
        events.subList(after, last)
                .forEach(each -> recorder.record(sql, each.sequence, each.timestampNs, each.lastOfCommand, each.event));
        recorder.flush(sql);
        return last;
    }

    /** With restarts, commits of any size, closed days, and times without tiers. */
    private void recordInPieces(Store store, Tiers tiers) {
        for (int piece = 1, stored = 0; stored < events.size(); piece++) {
            int after = stored;
            int end = commandEnd(events.size() * piece / 8);
            boolean packs = piece != 1 && piece != 4;
            int maxEvents = piece % 3 == 0 ? 3 : 300;
            stored = store.transact(sql -> {
                Packer packer = tiers.packer(sql, after, end == events.size() ? 100_000 : 50 + random.nextInt(600));
                if (!packs) {
                    packer.sealRuns(sql);
                }
                Recorder recorder = new Recorder(sql, after, KEPT_ORDERS, tiers, packs ? packer : null);
                events.subList(0, after)
                        .forEach(each ->
                                recorder.replay(each.sequence, each.timestampNs, each.lastOfCommand, each.event));
                for (int done = after; done < end; ) {
                    done = record(sql, recorder, done, commandEnd(Math.min(end, done + 1 + random.nextInt(maxEvents))));
                    if (packs && random.nextInt(maxEvents == 3 ? 300 : 2) == 0) {
                        packer.sealBefore(sql, random.nextLong(after + 1));
                    }
                }
                return end;
            });
        }
    }

    private Void compareRows(Transaction expected, Transaction actual, Tiers tiers) {
        for (Table table : Tables.EXPORTED) {
            assertThat(rows(actual, tiers, table)).as(table.name()).isEqualTo(rows(expected, tiers, table));
        }
        for (String sql : List.of("SELECT SUM(value_micros) FROM candles", "SELECT COUNT(*) FROM lost_rows")) {
            assertThat(actual.number(sql)).as(sql).isEqualTo(expected.number(sql));
        }
        return null;
    }

    private Void compare(Transaction expected, Transaction actual, Tiers tiers) {
        for (String table : List.of("runs", "segments", "unpacked_events")) {
            assertThat(actual.number("SELECT COUNT(*) FROM " + table)).as(table).isPositive();
        }
        compareRows(expected, actual, tiers);
        List<Object[]> fills = tiers.select(Tables.FILLS).stream(expected).toList();
        int found = 0;
        for (int round = 0; round < 250; round++) {
            Object[] fill = pick(fills);
            int own = ((Long) Tables.FILLS.cell(fill, "account_id")).intValue();
            Subject subject = pick(
                    List.of(Subject.TRADES, Subject.TRADES, Subject.ORDERS, Subject.REJECTS, Subject.TRANSACTIONS));
            int account = subject == Subject.TRADES && random.nextBoolean() ? 0 : own;
            long seed = random.nextLong();
            Optional<String> next = Optional.empty();
            for (int page = 0; page == 0 || page < 3 && next.isPresent(); page++) {
                HistoryQuery query = query(new Random(seed), subject, account, fill, next);
                HistoryPage answer = History.page(expected, account, query);
                assertThat(History.page(actual, tiers, account, query))
                        .as("account %d, %s", account, query)
                        .isEqualTo(answer);
                found += answer.rows().isEmpty() ? 0 : 1;
                next = answer.continuation();
            }
            long sequence = (Long) Tables.FILLS.cell(fill, "event_sequence");
            if (round % 30 == 0) {
                assertThat(FeeTax.fees(actual, tiers, sequence, sequence + 2_000))
                        .isEqualTo(FeeTax.fees(expected, tiers, sequence, sequence + 2_000));
            }
        }
        assertThat(found).as("pages with rows").isGreaterThan(50);
        return null;
    }

    /** Its filters have the values of a fill, so that they are often met exactly. */
    private static HistoryQuery query(
            Random random, Subject subject, int account, Object[] fill, Optional<String> continuation) {
        return new HistoryQuery(
                subject,
                sometimes(random, 3, (String) Tables.FILLS.cell(fill, "order_instrument")),
                sometimes(random, 5, List.of("usd", "H100", "EUR").get(random.nextInt(3))),
                sometimes(random, 6, List.of("future", "option", "combo").get(random.nextInt(3))),
                sometimes(random, 2, WORDS.get(random.nextInt(WORDS.size()))),
                sometimes(random, 8, (Long) Tables.FILLS.cell(fill, "order_id")).filter(_ -> account != 0),
                random.nextBoolean(),
                sometimes(random, 4, (Long) Tables.FILLS.cell(fill, "timestamp_ms")),
                sometimes(random, 4, (Long) Tables.FILLS.cell(fill, "timestamp_ms")),
                sometimes(random, 5, (Long) Tables.FILLS.cell(fill, "trade_seq")),
                sometimes(random, 5, (Long) Tables.FILLS.cell(fill, "trade_seq")),
                sometimes(random, 6, (Long) Tables.FILLS.cell(fill, "trade_id")),
                sometimes(random, 6, (Long) Tables.FILLS.cell(fill, "trade_id")),
                1,
                random.nextBoolean(),
                1 + random.nextInt(30),
                random.nextInt(4) == 0 ? random.nextInt(20) : 0,
                continuation,
                0);
    }

    private static <T> Optional<T> sometimes(Random random, int oneIn, T value) {
        return random.nextInt(oneIn) == 0 ? Optional.of(value) : Optional.empty();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> rows(Transaction sql, Tiers tiers, Table table) {
        return tiers.select(table).stream(sql).map(Arrays::toString).sorted().toList();
    }
}
