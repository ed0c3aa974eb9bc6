package org.calx.supervision.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.supervision.service.SupervisedVenue.ALICE;
import static org.calx.supervision.service.SupervisedVenue.TRADER;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.service.method.Caller;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.LogCheck;
import org.calx.supervision.audit.NoteKey;
import org.calx.supervision.audit.Receipt;
import org.calx.supervision.audit.Witness;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTrailTest {
    private static final int ACCOUNT = SmallVenue.TRADER_ACCOUNT;

    @TempDir
    Path folder;

    @Test
    void aCustomersReceiptVerifiesWithAWitnessAndHidesTheCounterparty() throws IOException {
        NoteKey log = NoteKey.inFile(folder.resolve("audit.key"), "calx/audit", NoteKey.LOG);
        NoteKey witness = NoteKey.generate("witness", NoteKey.WITNESS);
        HttpServer server = new Witness(witness, log, folder.resolve("last"))
                .serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (SupervisedVenue venue = new SupervisedVenue(
                folder,
                "audit-key = audit.key, witnesses = [\"" + witness + " http://127.0.0.1:"
                        + server.getAddress().getPort() + "\"]")) {
            venue.order(ACCOUNT, Side.BUY, 251, 2);
            Supplier<Receipt> receipt = () -> Receipt.parse(venue.call(TRADER, "get_receipts", "kind", "trade", "id", 1)
                    .at("/receipts/0")
                    .asString());
            Poll.until("a cosignature", () -> receipt.get().checkpoint().isSignedBy(witness));
            assertThat(receipt.get().verify(log, List.of(witness)))
                    .containsEntry("priceTicks", "251")
                    .containsEntry("aggressorAccountId", "12")
                    .doesNotContainKeys("restingAccountId", "restingOrderId", "restingFeeMicros");
            assertThatThrownBy(() -> venue.call(Caller.account(99, "other"), "get_receipts", "kind", "trade", "id", 1))
                    .hasMessageContaining("no trade");
        } finally {
            // Waits for a request under way, which still writes to the folder.
            server.stop(30);
        }
    }

    @Test
    void thePayerOfAHoldGetsItsReceiptsAndCanDisputeIt() throws IOException {
        int service = 40;
        long lease = 17;
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            venue.done(venue.operator.registerSender(service, SenderRole.SERVICE, 0));
            venue.gateway.setAllowance(ACCOUNT, service, 9_000_000, Currency.USD);
            venue.gateway.poll();
            ExchangeClient grid = venue.client(service);
            grid.holdFunds(ACCOUNT, 5_000_000, Currency.USD, lease);
            grid.payFunds(ACCOUNT, SmallVenue.MAKER_ACCOUNT, 2_000_000, Currency.USD, lease);
            grid.poll();
            venue.work();

            NoteKey log = venue.store.transact(Published::verifierKey);
            assertThat(venue.call(TRADER, "get_receipts", "kind", "hold", "id", lease)
                            .path("receipts"))
                    .map(receipt -> Receipt.parse(receipt.asString())
                            .verify(log, List.of())
                            .get("heldMicros"))
                    .containsExactly("5000000", "3000000");
            assertThat(venue.call(TRADER, "open_dispute", "kind", "hold", "id", lease, "text", "the GPU was down")
                            .path("dispute_id")
                            .asLong())
                    .isPositive();
            assertThatThrownBy(
                            () -> venue.call(Caller.account(99, "other"), "get_receipts", "kind", "hold", "id", lease))
                    .hasMessageContaining("no hold");

            long paid = Long.parseLong(venue.store
                    .transact(t -> AuditLog.find(t, AuditLog.Key.HOLD, lease))
                    .getLast()
                    .entry()
                    .fields()
                    .get("eventSequence"));
            assertThat(Receipt.parse(venue.call(TRADER, "get_receipts", "kind", "transaction", "id", paid)
                                    .at("/receipts/1")
                                    .asString())
                            .verify(log, List.of()))
                    .containsEntry("amountMicros", "2000000")
                    .doesNotContainKeys("creditAccountId", "creditBalanceMicros", "debitBalanceMicros");
            assertThat(venue.call(SupervisedVenue.MAKER, "get_receipts", "kind", "transaction", "id", paid + 1)
                            .path("receipts"))
                    .as("the payee does not see the payer's hold")
                    .hasSize(1);
            assertThat(venue.call(TRADER, "open_dispute", "kind", "transaction", "id", paid, "text", "too much")
                            .path("kind")
                            .asString())
                    .isEqualTo("transaction");
            for (long id : List.of(paid + 1, 0L, 1L, Long.MAX_VALUE)) {
                assertThatThrownBy(() -> venue.call(TRADER, "get_receipts", "kind", "transaction", "id", id))
                        .hasMessageContaining("no transaction");
            }
        }
    }

    /** A restart closes the first segment. -1 stands for that one's last entry and -2 for the log's. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UPDATE audit_body SET body = substr(body, 1, 200) WHERE first_leaf = 0|-1
        UPDATE audit_body SET body = x'01' WHERE first_leaf = 0|-1
        DELETE FROM audit_body WHERE first_leaf = 0|-1
        DELETE FROM audit_segment WHERE first_leaf = 0|-1
        DELETE FROM audit_segment; DELETE FROM audit_chunk; DELETE FROM audit_checkpoint|-2
        """)
    void tamperingIsLocated(String statements, long last) throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            venue.restart();
            venue.order(ACCOUNT, Side.BUY, 240, 1);
            venue.work();
            NoteKey key = venue.store.transact(Published::verifierKey);
            Checkpoint kept = venue.store.transact(AuditLog::latest).orElseThrow();
            long closed = venue.store.transact(t -> t.number("SELECT MIN(end_leaf) FROM audit_segment"));
            assertThat(LogCheck.run(venue.store, key, List.of(kept))).isEmpty();
            Stream.of(statements.split(";"))
                    .forEach(sql -> venue.store.transact(transaction -> transaction.update(sql)));
            LogCheck.Damage damage =
                    LogCheck.run(venue.store, key, List.of(kept)).orElseThrow();
            assertThat(List.of(damage.firstEntry(), damage.lastEntry()))
                    .containsExactly(0L, (last == -1 ? closed : kept.size()) - 1);
        }
    }

    @Test
    void heartbeatsAndCommandsThatChangeNothingAddNoEntry() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            long size = venue.store.transact(AuditLog::size);
            long sequence = venue.lastEventSequence();
            venue.send(venue.operator.heartbeat());
            assertThat(venue.send(venue.operator.cancelOrder(ACCOUNT, 999)).accepted())
                    .isFalse();
            venue.work();

            assertThat(venue.lastEventSequence()).isGreaterThan(sequence + 2);
            assertThat(venue.store.<Long>transact(AuditLog::size)).isEqualTo(size);
            venue.order(ACCOUNT, Side.BUY, 240, 1);
            venue.work();
            AuditLog.Logged last = venue.store
                    .transact(t -> AuditLog.get(t, AuditLog.size(t) - 1))
                    .orElseThrow();
            assertThat(last.kind()).isEqualTo("CommandResult");
            assertThat(LogCheck.run(venue.store, venue.store.transact(Published::verifierKey), List.of()))
                    .isEmpty();
        }
    }

    @Test
    void eventNumbersMayGoBackOnlyAfterALossThatTheLogStates() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            NoteKey key = venue.store.transact(Published::verifierKey);
            Function<Transaction, Void> repeat = t -> {
                venue.service.onEvent(t, 8, 1, false, new ExchangeEvent.MarkSet(1, 2_500_000));
                return null;
            };
            venue.store.transact(t -> {
                venue.service.onLostEvents(t, 5);
                return repeat.apply(t);
            });
            assertThat(LogCheck.run(venue.store, key, List.of())).isEmpty();

            venue.store.transact(repeat);
            assertThat(LogCheck.run(venue.store, key, List.of()).map(LogCheck.Damage::reason))
                    .contains("event 8 stands where event 9 belongs");
        }
    }

    @Test
    void anOrderThatTradesTakesUnder200Bytes() throws IOException {
        int orders = 1_200;
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            for (int i = 0; i < orders / 2; i++) {
                Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
                venue.makerOrder(side, 250, 1);
                assertThat(venue.order(ACCOUNT, side.opposite(), 250, 1).accepted())
                        .isTrue();
            }
            venue.work();
            venue.restart();
            venue.order(ACCOUNT, Side.BUY, 240, 1);
            venue.work();

            assertThat(venue.store.<List<AuditLog.Logged>>transact(
                            t -> AuditLog.find(t, AuditLog.Key.TRADE, orders / 2)))
                    .hasSize(1);
            assertThat(venue.store.<Long>transact(t -> t.number("SELECT SUM(bytes) FROM audit_segment")))
                    .isBetween(1L, 200L * orders);
        }
    }

    @Test
    void erasureRemovesTheNameFromTheStoresFileAndLeavesProofsValid() throws IOException {
        String name = "Wilhelmina Quixote";
        Path file;
        List<String> erased;
        List<String> kept;
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            file = venue.file;
            venue.done(venue.operator.openAccount(13, name));
            Caller customer = Caller.account(13, "own");
            venue.call(customer, "submit_application", "application", SupervisedVenue.person(name));
            venue.call(
                    customer,
                    "add_document",
                    "kind",
                    "identity",
                    "content",
                    Base64.getEncoder().encodeToString(name.repeat(999).getBytes(UTF_8)));
            Checkpoint before = venue.store.transact(AuditLog::latest).orElseThrow();
            long leaf = venue.store
                    .transact(t -> AuditLog.find(t, AuditLog.Key.PERSON, 13))
                    .getFirst()
                    .leaf();
            Supplier<Map<String, String>> proved = () -> venue.store.transact(
                    t -> AuditLog.receipt(t, AuditLog.get(t, leaf).orElseThrow(), before)
                            .verify(Published.verifierKey(t), List.of()));
            assertThat(proved.get()).containsEntry("name", name);
            erased = ciphertexts(venue, 13);
            kept = ciphertexts(venue, ACCOUNT);

            venue.done(venue.operator.setAccountStatus(13, AccountStatus.CLOSED));
            venue.call(ALICE, "erase_customer", "account_id", 13);
            for (String ending : List.of("", "-wal")) {
                assertThat(erased)
                        .noneMatch(Files.readString(Path.of(file + ending), StandardCharsets.ISO_8859_1)::contains);
            }
            venue.done(venue.operator.requestImage());
            venue.work();
            assertThat(proved.get()).containsEntry("accountId", "13").doesNotContainKey("name");
            assertThat(LogCheck.run(venue.store, venue.store.transact(Published::verifierKey), List.of(before)))
                    .isEmpty();
        }
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat(kept).anyMatch(bytes::contains);
        assertThat(erased).hasSizeGreaterThanOrEqualTo(3).noneMatch(bytes::contains);
        assertThat(Stream.of("Quixote", "C01X00T47", "name=trader")).noneMatch(bytes::contains);
    }

    /** The start of each stored value with an account's personal data, which a holder of the key could still open. */
    private static List<String> ciphertexts(SupervisedVenue venue, int accountId) {
        return venue.store.transact(t -> t.query(
                "SELECT application FROM customer WHERE account = ?1 UNION ALL SELECT content FROM document WHERE account = ?1"
                        + " UNION ALL SELECT secret FROM audit_person WHERE account = ?1",
                row -> new String(row.getBytes(1), 0, 32, StandardCharsets.ISO_8859_1),
                accountId));
    }

    @Test
    void aWitnessThatKnowsALongerLogIsReportedAndAskedAgain() throws IOException {
        NoteKey log = NoteKey.inFile(folder.resolve("audit.key"), "calx/audit", NoteKey.LOG);
        NoteKey witness = NoteKey.generate("witness", NoteKey.WITNESS);
        Checkpoint longer = Checkpoint.sign(log, 1_000_000, new byte[32]);
        Path last = Files.writeString(folder.resolve("last"), longer.toString());
        HttpServer server =
                new Witness(witness, log, last).serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (SupervisedVenue venue = new SupervisedVenue(
                folder,
                "audit-key = audit.key, witnesses = [\"" + witness + " http://127.0.0.1:"
                        + server.getAddress().getPort() + "\"]")) {
            Supplier<String> state = () -> {
                venue.work();
                return venue.service.status(0).get("witnesses").toString();
            };
            Poll.until("the report", () -> state.get().contains("has not reached"));
            Files.delete(last);
            Poll.until("a cosignature", () -> state.get().contains("=cosigned"));
        } finally {
            server.stop(30);
        }
    }
}
