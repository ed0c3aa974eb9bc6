package org.calx.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.node.NodeFolder;
import org.calx.consortium.internal.rules.Machine;
import org.calx.consortium.internal.rules.Rows;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The fifth release's default venue, its incremental backup, its provider and a validator open whole and work on. */
class FifthReleaseVenueTest extends KilledVenueBase {
    private static final int UNUSED_PORT = 79;

    FifthReleaseVenueTest() {
        super(ReleaseFiles.FIFTH);
    }

    @Test
    void theKilledVenueUpgradesAndWorksOn() throws IOException, GeneralSecurityException {
        relocate(release.unpack("venue.zip", folder));
        configure("backups { folder = \"%s\", every = 1d }"
                .formatted(release.unpack("backups.zip", temporary.resolve("backups"))));
        // Stripe is down, so card credit can come only from the store.
        configure("services.grid.cards.api-url = \"http://127.0.0.1:%d\"".formatted(firstPort + UNUSED_PORT));
        upgradeAsLive();
        try (Running up = up()) {
            String url = up.awaitLine("listening ");
            try (AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions()) {
                release.json("answers.json").forEach(call -> softly.check(() -> assertAnswer(url, call)));
                softly.check(this::assertClosedMonth);
                softly.check(() -> assertOutputs(url));
            }
            assertPasskeySignsIn(url);
            workOn(url);
            stop(up);
        }
    }

    @Test
    void theIncrementalBackupRestoresToTheReleasesDigest() throws IOException {
        Path backups = release.unpack("backups.zip", temporary.resolve("backups"));
        String verified = release.text("backup.txt");
        Path index = backups.resolve(verified.replaceAll("(?s).*(calx-\\S+\\.index\\.age).*", "$1"));

        assertRestores(index);
    }

    @Test
    void theProvidersJournalLosesNothing() throws IOException, ClassNotFoundException {
        assertProviderJournalLosesNothing();
    }

    /** A whole node needs CometBFT, so this opens its store and executes the next block by hand. */
    @Test
    void theValidatorKeepsItsLienAndCanReleaseIt() throws Exception {
        NodeFolder node = new NodeFolder(release.unpack("validator.zip", folder));
        assertThat(Calx.output(
                        "consortium",
                        "verify",
                        copy("receipt.json"),
                        "--genesis",
                        folder.resolve("config/genesis.json")))
                .isEqualTo(release.text("receipt.txt"));

        Constructor<?> open =
                Class.forName("org.calx.consortium.internal.node.SqliteRows").getDeclaredConstructor(Path.class);
        open.setAccessible(true);
        try (AutoCloseable store = (AutoCloseable) open.newInstance(folder.resolve("data/ledger.db"))) {
            Rows rows = (Rows) store;
            Machine machine = new Machine(rows);
            Hash lien = Hash.of("lien");
            String lienKey = Rows.liens("north") + lien;
            Map<String, Object> state = Map.of(
                    "council", machine.council(),
                    "title",
                            LedgerJson.tree(
                                    rows.get(Rows.title(Hash.ofGpu("GPU-0001"))).orElseThrow()),
                    "lien", LedgerJson.tree(rows.get(lienKey).orElseThrow()));
            ReleaseFiles.assertHolds(
                    "ledger",
                    LedgerJson.tree(LedgerJson.write(state)),
                    release.json("validator-answers.json"),
                    Set.of());

            SignedEntry entry = node.key().sign(node.genesis().chainId(), "release", new Entry.Release("north", lien));
            Machine.Tip tip = machine.tip();
            machine.commit(
                    machine.execute(tip.height() + 1, tip.storedMs() / 1_000, List.of(Optional.of(entry)), List.of()),
                    tip.storedMs());
            assertThat(rows.get(lienKey)).isEmpty();
        }
    }

    private void assertOutputs(String url) {
        Path outputs = temporary.resolve("outputs");
        JsonNode key = release.json("keys.json").get("buyer");
        Map<String, String> login = Map.of(
                "CALX_URL",
                url,
                "CLIENT_ID",
                key.get(0).asString(),
                "CLIENT_SECRET",
                key.get(1).asString());
        try (Running fetch = Launcher.start(login, "compute", "outputs", "1", outputs.toString())) {
            assertThat(fetch.exitCode()).as("%s", fetch.errors()).isZero();
        }
        assertThat(outputs.resolve("out.txt")).hasContent("an invented output");
    }

    private void assertPasskeySignsIn(String url) throws GeneralSecurityException {
        try (TestClient visitor = client(url, "")) {
            JsonNode request = query(visitor, "public/identity.start_passkey_sign_in", "{}");
            JsonNode session =
                    visitor.result("public/identity.sign_in_with_passkey", StoredPasskey.sign(release, request));
            assertThat(session.get("username").asString()).isEqualTo("ann@example.invalid");
        }
    }

    /** Fills the resting offer, draws the rest of the loan, and sets a price with the provider's stored secret. */
    private void workOn(String url) throws IOException {
        try (TestClient buyer = client(url, "buyer");
                TestClient seller = client(url, "seller")) {
            JsonNode bought =
                    buyer.result("private/buy", "{\"instrument_name\":\"H100-30SEP26\",\"amount\":5,\"price\":2.5}");
            assertThat(bought.at("/order/filled_amount").asInt()).isEqualTo(5);
            JsonNode drawn =
                    seller.result("private/finance.draw", "{\"request_id\":\"rest\",\"id\":1,\"amount\":4000}");
            assertThat(drawn.at("/loan/outstanding").decimalValue()).isEqualByComparingTo("10000");
        }
        assertProviderSetsPrice();
    }
}
