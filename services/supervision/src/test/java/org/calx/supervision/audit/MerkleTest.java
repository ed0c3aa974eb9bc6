package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.calx.service.method.ApiJson;
import org.calx.supervision.SharedData;
import org.calx.testkit.process.ForeignProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class MerkleTest {
    private static final Base64.Decoder BASE64 = Base64.getDecoder();

    @TempDir
    Path folder;

    private final Map<List<Long>, byte[]> stored = new HashMap<>();
    private final MerkleTree.Hashes hashes = new MerkleTree.Hashes() {
        @Override
        public byte[] get(int level, long index) {
            return stored.get(List.of((long) level, index));
        }

        @Override
        public void put(int level, long index, byte[] hash) {
            stored.put(List.of((long) level, index), hash);
        }
    };
    private final MerkleTree tree = new MerkleTree(hashes, 0);
    private final NoteKey key = NoteKey.generate("example.org/log", NoteKey.LOG);

    private void append(byte[] leafHash) {
        hashes.put(0, tree.size(), leafHash);
        tree.append(hashes, leafHash);
    }

    private void grow(int count) {
        IntStream.range(0, count).forEach(i -> append(Sha256.leaf(("event " + tree.size()).getBytes(UTF_8))));
    }

    @Test
    void sevenEntriesHaveTheRootThatGoComputes() {
        grow(7);
        assertThat(HexFormat.of().formatHex(tree.root()))
                .isEqualTo("b41d61b2e0cdce6e80fb379cb6e3bbd00ffb7fb3baa825195ef1f8a0e916bd7f");
        assertThat(MerkleTree.consistency(hashes, 3, 7))
                .extracting(hash -> HexFormat.of().formatHex(hash, 0, 4))
                .containsExactly("9b0b2f1d", "80b29edd", "9597a008", "031520cc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inclusion", "consistency"})
    void allConformanceCasesPass(String kind) throws IOException {
        List<String> lines = Files.readAllLines(SharedData.path("merkle_rfc6962/" + kind + ".jsonl"));
        assertThat(lines).hasSize(98);
        for (String line : lines) {
            JsonNode c = ApiJson.MAPPER.readTree(line);
            Function<String, byte[]> hash = name -> BASE64.decode(c.path(name).asString(""));
            ToLongFunction<String> number =
                    name -> c.get(name).bigIntegerValue().longValue();
            List<byte[]> path = c.path("proof")
                    .valueStream()
                    .map(node -> BASE64.decode(node.asString("")))
                    .toList();
            boolean valid = "inclusion".equals(kind)
                    ? MerkleProofs.includes(
                            number.applyAsLong("leafIdx"),
                            number.applyAsLong("treeSize"),
                            hash.apply("leafHash"),
                            path,
                            hash.apply("root"))
                    : MerkleProofs.extendsTree(
                            number.applyAsLong("size1"),
                            number.applyAsLong("size2"),
                            hash.apply("root1"),
                            hash.apply("root2"),
                            path);
            assertThat(valid).as(line).isNotEqualTo(c.get("wantErr").asBoolean());
        }
    }

    @Test
    void everyProofVerifiesAndAReopenedTreeHasTheSameRoot() {
        Random random = SharedData.random();
        List<byte[]> roots = new ArrayList<>();
        for (int size = 1; size <= 600; size++) {
            grow(1);
            roots.add(tree.root());
            int at = random.nextInt(size);
            assertThat(new MerkleTree(hashes, size).root()).isEqualTo(tree.root());
            assertThat(MerkleProofs.includes(
                            at, size, hashes.get(0, at), MerkleTree.inclusion(hashes, at, size), tree.root()))
                    .isTrue();
            assertThat(MerkleProofs.extendsTree(
                            at + 1, size, roots.get(at), tree.root(), MerkleTree.consistency(hashes, at + 1, size)))
                    .isTrue();
        }
    }

    @Test
    void aWitnessCosignsOneHistoryOnly() throws IOException {
        NoteKey own = NoteKey.generate("example.org/witness", NoteKey.WITNESS);
        Supplier<Witness> restarted = () -> new Witness(own, NoteKey.parse(key.toString()), folder.resolve("last"));
        assertThat(restarted
                        .get()
                        .addCheckpoint(Witness.request(0, List.of(), Checkpoint.sign(key, 0, new byte[32])), 1)
                        .status())
                .isEqualTo(422);
        grow(5);
        Checkpoint first = Checkpoint.sign(key, 5, tree.root());
        Witness.Answer answer = restarted.get().addCheckpoint(Witness.request(0, List.of(), first), 1_800_000_000);
        first.with(answer.body()).requireSignatures(key, List.of(NoteKey.parse(own.toString())));
        grow(4);
        List<byte[]> proof = MerkleTree.consistency(hashes, 5, 9);
        Checkpoint next = Checkpoint.sign(key, 9, tree.root());
        Checkpoint forged = Checkpoint.sign(NoteKey.generate(key.name(), NoteKey.LOG), 9, tree.root());
        assertThat(restarted.get().addCheckpoint(Witness.request(0, List.of(), next), 1))
                .isEqualTo(new Witness.Answer(409, "5\n"));
        assertThat(restarted
                        .get()
                        .addCheckpoint(Witness.request(5, proof, Checkpoint.sign(key, 9, first.root())), 1)
                        .status())
                .isEqualTo(422);
        assertThat(restarted
                        .get()
                        .addCheckpoint(Witness.request(5, proof, forged), 1)
                        .status())
                .isEqualTo(403);
        assertThat(restarted
                        .get()
                        .addCheckpoint(Witness.request(5, proof, next), 1)
                        .status())
                .isEqualTo(200);
    }

    private Receipt receipt() {
        grow(37);
        EntryWriter writer = new EntryWriter();
        writer.text("event", "Trade");
        writer.number("priceTicks", 250);
        writer.text("name", "Zoë\n=x");
        Entry entry = writer.finish();
        append(entry.leafHash());
        grow(20);
        return new Receipt(entry, 37, MerkleTree.inclusion(hashes, 37, 58), Checkpoint.sign(key, 58, tree.root()));
    }

    @Test
    void aReceiptDisclosesSingleFieldsAndNoChangeToItProvesSomethingElse() {
        Receipt whole = receipt();
        assertThat(Receipt.parse(whole.disclosing("priceTicks"::equals).toString())
                        .verify(key, List.of()))
                .isEqualTo(Map.of("priceTicks", "250"));
        Random random = SharedData.random();
        for (int i = 0; i < 150; i++) {
            char[] text = whole.toString().toCharArray();
            text[random.nextInt(text.length)] = "A0+\n =—".charAt(random.nextInt(7));
            try {
                assertThat(Receipt.parse(new String(text)).verify(key, List.of()))
                        .isEqualTo(whole.entry().fields());
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).message().isNotBlank();
            }
        }
    }

    /** Needs Go, and golang.org/x/mod from its module proxy. */
    @Test
    @Tag("long")
    void goVerifiesAReceipt() throws IOException, InterruptedException {
        Path file = Files.writeString(
                folder.resolve("trade.tlog-proof"),
                receipt().disclosing("priceTicks"::equals).toString());
        Path program = SharedData.checkout().resolve("services/supervision/verifiers");
        ForeignProgram.Run run =
                ForeignProgram.run(program, Map.of(), "go", "run", "./receipt", key.toString(), file.toString());
        assertThat(run.status()).as(run.output()).isZero();
        assertThat(run.output()).contains("priceTicks=250").doesNotContain("Trade");
    }
}
