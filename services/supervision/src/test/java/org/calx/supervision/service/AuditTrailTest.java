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
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.api.client.ExchangeClient;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.service.method.Caller;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.Entry;
import org.calx.supervision.audit.EntryWriter;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UPDATE audit_entry SET body = (SELECT body FROM audit_entry WHERE leaf = 41) WHERE leaf = 40|40|40
        UPDATE audit_entry SET body = x'01' WHERE leaf = 40|40|40
        DELETE FROM audit_entry WHERE leaf = 40|40|40
        DELETE FROM audit_entry WHERE leaf = 0|0|0
        UPDATE audit_entry SET leaf = -leaf WHERE leaf IN (40, 44); UPDATE audit_entry SET leaf = 84 + leaf WHERE leaf < 0|40|40
        DELETE FROM audit_entry WHERE leaf >= 40; DELETE FROM audit_checkpoint|40|-1
        """)
    void tamperingIsLocated(String statements, long first, long last) throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            NoteKey key = venue.store.transact(Published::verifierKey);
            Checkpoint kept = venue.store.transact(AuditLog::latest).orElseThrow();
            assertThat(LogCheck.run(venue.store, key, List.of(kept))).isEmpty();
            Stream.of(statements.split(";"))
                    .forEach(sql -> venue.store.transact(transaction -> transaction.update(sql)));
            LogCheck.Damage damage =
                    LogCheck.run(venue.store, key, List.of(kept)).orElseThrow();
            assertThat(List.of(damage.firstEntry(), damage.lastEntry()))
                    .containsExactly(first, last < 0 ? kept.size() - 1 : last);
        }
    }

    @Test
    void anEntryForgedWithItsHashIsLocatedWithinSixteen() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            venue.store.transact(transaction -> {
                EntryWriter writer = new EntryWriter();
                AuditLog.get(transaction, 40)
                        .orElseThrow()
                        .entry()
                        .fields()
                        .forEach((name, value) -> writer.text(name, "timeNs".equals(name) ? "1" : value));
                Entry forged = writer.finish();
                return transaction.update(
                        "UPDATE audit_entry SET body = ?, hash = ? WHERE leaf = 40", forged.bytes(), forged.leafHash());
            });
            assertThat(LogCheck.run(venue.store, venue.store.transact(Published::verifierKey), List.of())
                            .orElseThrow())
                    .matches(damage -> damage.firstEntry() == 32 && damage.lastEntry() == 47);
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
                        + " UNION ALL SELECT body FROM audit_entry JOIN audit_key k USING (leaf) WHERE k.kind = 'PERSON' AND id = ?1",
                row -> new String(row.getBytes(1), 0, 32, StandardCharsets.ISO_8859_1),
                accountId));
    }

    @Test
    void anErasureCannotHideMoreThanPersonalFields() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            long order = venue.order(ACCOUNT, Side.BUY, 240, 1).reference();
            venue.work();
            venue.service.erase(ACCOUNT);
            AuditLog.Logged accepted = venue.store
                    .transact(t -> AuditLog.find(t, AuditLog.Key.ORDER, order))
                    .getFirst();
            Entry hidden = accepted.entry().disclosing(name -> !name.matches("label.*|priceTicks"));
            venue.store.transact(
                    t -> t.update("UPDATE audit_entry SET body = ? WHERE leaf = ?", hidden.bytes(), accepted.leaf()));
            assertThat(LogCheck.run(venue.store, venue.store.transact(Published::verifierKey), List.of()))
                    .map(LogCheck.Damage::firstEntry)
                    .contains(accepted.leaf());
        }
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
