package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.consortium.Entry;
import org.calx.consortium.Hash;
import org.calx.consortium.Limits;
import org.calx.consortium.Member;
import org.calx.consortium.MemberKey;
import org.calx.consortium.Motion;
import org.calx.consortium.Recorded;
import org.calx.consortium.Rejection;
import org.calx.consortium.internal.chain.Card;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.chain.Proto;
import org.calx.consortium.internal.rules.Machine;
import org.calx.consortium.internal.rules.MemoryRows;
import org.calx.consortium.internal.rules.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application, asked as the engine asks it. */
class ApplicationTest {
    private static final int INFO = 3;
    private static final int INIT_CHAIN = 5;
    private static final int CHECK_TX = 8;
    private static final int COMMIT = 11;
    private static final int PREPARE_PROPOSAL = 16;
    private static final int PROCESS_PROPOSAL = 17;
    private static final int FINALIZE_BLOCK = 20;
    private static final Genesis GENESIS = new Genesis(
            "test",
            "2027-01-31T09:00:00Z",
            Stream.of("a", "b", "c", "d")
                    .map(name -> new Card(
                            new Member(
                                    name,
                                    Member.Role.VENUE,
                                    key(name).publicKey(),
                                    key(name + "v").publicKey()),
                            name.repeat(40) + "@127.0.0.1:1"))
                    .toList());

    private final Rows rows = new MemoryRows();
    private Application application = founded(rows);

    @Test
    void aProposerCannotIncludeBadEntries() {
        ByteString decided = fixing("a", "old");
        finalizeBlock(1, 0, decided);
        ask(COMMIT, new Proto());
        ByteString good = fixing("a", "new");
        byte[] forged = fixing("b", "forged").toByteArray();
        forged[40] ^= 1;
        List<ByteString> bad = List.of(
                good,
                decided,
                fixing("stranger", "x"),
                ByteString.copyFrom(forged),
                ByteString.copyFrom("Jane Doe", UTF_8));
        assertThat(ask(PROCESS_PROPOSAL, new Proto().all(1, List.of(good))).number(1))
                .isEqualTo(1);
        for (ByteString entry : bad) {
            assertThat(ask(PROCESS_PROPOSAL, new Proto().all(1, List.of(good, entry)))
                            .number(1))
                    .isEqualTo(2);
            assertThat(ask(PREPARE_PROPOSAL, new Proto().all(2, List.of(good, entry)))
                            .all(1))
                    .containsExactly(good);
        }
        assertThat(check(ByteString.copyFrom(forged))).isEqualTo(Rejection.BAD_SIGNATURE.code());
    }

    @Test
    void aMemberThatFloodsTheMempoolLeavesRoomForOthers() {
        List<Hash> gpus = IntStream.range(0, Limits.MAX_GPUS)
                .mapToObj(i -> Hash.of("" + i))
                .toList();
        ByteString large = sign("a", new Entry.Register(gpus.getFirst(), gpus));
        for (int i = 0; i < Intake.MEMPOOL_BYTES / 4 / large.size(); i++) {
            assertThat(check(large)).isZero();
        }
        assertThat(check(large)).isEqualTo(Intake.BUSY);
        assertThat(check(sign("b", new Entry.Vote(new Motion.Remove("a"))))).isZero();
    }

    @Test
    void aRestartKeepsCommittedBlocksAndExecutesTheOpenOneAlike(@TempDir Path folder) {
        ByteString firstHash;
        Proto.Read second;
        try (SqliteRows store = new SqliteRows(folder.resolve("ledger.db"))) {
            application = founded(store);
            firstHash = finalizeBlock(1, 0, fixing("a", "x")).bytes(5);
            ask(COMMIT, new Proto());
            second = finalizeBlock(2, 0, fixing("a", "y"));
        }
        try (SqliteRows store = new SqliteRows(folder.resolve("ledger.db"))) {
            application = new Application(GENESIS, store);
            assertThat(ask(INFO, new Proto()).number(4)).isEqualTo(1);
            assertThat(ask(INFO, new Proto()).bytes(5)).isEqualTo(firstHash).isNotEqualTo(second.bytes(5));
            assertThat(finalizeBlock(2, 0, fixing("a", "y"))).isEqualTo(second);
            assertThat(finalizeBlock(2, 0).bytes(5)).as("an empty block").isEqualTo(firstHash);
        }
    }

    @Test
    void anEntryThatWaitedIsADuplicateOnceItIsStored(@TempDir Path folder) {
        try (SqliteRows store = new SqliteRows(folder.resolve("ledger.db"))) {
            application = founded(store);
            ByteString entry = fixing("a", "x");
            assertThat(check(entry)).isZero();
            finalizeBlock(1, 0, entry);
            ask(COMMIT, new Proto());
            assertThat(check(entry)).isEqualTo(Rejection.DUPLICATE.code());
        }
    }

    @Test
    void aNodeStoresTheBlockThatAdoptsRulesThatItLacksAndThenStops() {
        int next = Machine.MAX_RULES_VERSION + 1;
        Entry upgrade = new Entry.Vote(new Motion.Upgrade(next));
        Proto.Read open = finalizeBlock(
                1,
                0,
                sign("a", new Entry.Vote(new Motion.Upgrade(Machine.FIRST_RULES_VERSION))),
                sign("a", upgrade),
                sign("b", upgrade));
        ask(COMMIT, new Proto());
        assertThat(Proto.read(open.all(2).getFirst()).number(1)).isEqualTo(Rejection.NOT_NEWER.code());
        assertThat(open.all(4)).as("changes of the consensus parameters").isEmpty();

        Proto.Read passed = finalizeBlock(2, 0, sign("c", upgrade));
        assertThat(passed.message(4).message(4).number(1))
                .as("the headers' next version")
                .isEqualTo(next);
        assertThatThrownBy(() -> ask(COMMIT, new Proto())).hasMessageContaining("adopted version " + next);
        assertThat(new Machine(rows).tip().height()).isEqualTo(2);
        assertThat(ask(INFO, new Proto()).number(3))
                .as("the version with which the engine replays block 1")
                .isEqualTo(1);
        assertThatThrownBy(() -> new Application(GENESIS, rows)).hasMessageContaining("install a newer Calx");
    }

    @Test
    void votesLapse() {
        finalizeBlock(
                1,
                100,
                sign("a", new Entry.Vote(new Motion.Remove("d"))),
                sign("b", new Entry.Vote(new Motion.Remove("d"))));
        ask(COMMIT, new Proto());
        Proto.Read late = finalizeBlock(2, 100 + Limits.VOTE_LIFE_S, sign("c", new Entry.Vote(new Motion.Remove("d"))));
        ask(COMMIT, new Proto());
        assertThat(late.all(3)).isEmpty();
        assertThat(new Machine(rows).council().votes().getFirst().voters()).containsExactly("c");
    }

    @Test
    void evidenceUnseatsValidatorsButNeverTheLast() {
        List<ByteString> offences = GENESIS.validators().stream()
                .map(key -> new Proto()
                        .message(2, new Proto().bytes(1, Machine.address(key)))
                        .number(3, 7)
                        .encoded())
                .toList();
        Proto.Read block = ask(FINALIZE_BLOCK, new Proto().all(3, offences).number(5, 1));
        ask(COMMIT, new Proto());
        assertThat(block.all(3))
                .hasSize(3)
                .allMatch(update -> Proto.read(update).number(2) == 0);
        assertThat(new Machine(rows).council().evidence()).hasSize(4).contains(new Recorded.Evidence("d", 7, 1));
    }

    private long check(ByteString entry) {
        return ask(CHECK_TX, new Proto().all(1, List.of(entry))).number(1);
    }

    private Proto.Read finalizeBlock(long height, long timeS, ByteString... entries) {
        return ask(
                FINALIZE_BLOCK,
                new Proto().all(1, List.of(entries)).number(5, height).message(6, new Proto().number(1, timeS)));
    }

    private Proto.Read ask(int type, Proto request) {
        return Proto.read(
                        application.answer(type, Proto.read(request.encoded())).encoded())
                .message(type + 1);
    }

    private static Application founded(Rows store) {
        Application founded = new Application(GENESIS, store);
        founded.answer(INIT_CHAIN, Proto.read(ByteString.EMPTY));
        return founded;
    }

    private static ByteString fixing(String signer, String product) {
        return sign(signer, new Entry.Fixing(product, "2027-01-31", Hash.of("")));
    }

    private static ByteString sign(String signer, Entry entry) {
        return ByteString.copyFrom(
                key(signer).sign(GENESIS.chainId(), "1", entry).bytes());
    }

    private static MemberKey key(String name) {
        return new MemberKey(Hash.of(name));
    }
}
