package org.calx.consortium.internal.chain;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.calx.consortium.Hash;
import org.calx.consortium.internal.rules.Machine;
import org.calx.supervision.audit.MerkleTree;
import org.calx.supervision.audit.Sha256;
import tools.jackson.databind.JsonNode;

/** The hashes and signatures of CometBFT's blocks, by its {@code spec/core/data_structures.md}. Headers come in the JSON of its RPC. */
public final class Headers {
    private static final int PRECOMMIT = 2;
    private static final int FOR_THE_BLOCK = 2;
    private static final List<String> HASH_FIELDS = List.of(
            "last_commit_hash",
            "data_hash",
            "validators_hash",
            "next_validators_hash",
            "consensus_hash",
            "app_hash",
            "last_results_hash",
            "evidence_hash",
            "proposer_address");

    private Headers() {}

    /** The engine's Merkle trees are those of RFC 9162. */
    public record Tree(List<ByteString> leaves) implements MerkleTree.Hashes {
        @Override
        public byte[] get(int level, long index) {
            return level == 0
                    ? Sha256.leaf(leaves.get((int) index).toByteArray())
                    : Sha256.node(get(level - 1, 2 * index), get(level - 1, 2 * index + 1));
        }

        @Override
        public void put(int level, long index, byte[] hash) {
            throw new UnsupportedOperationException("the tree is complete");
        }

        byte[] root() {
            return new MerkleTree(this, leaves.size()).root();
        }
    }

    /** A validator, both in an update and as a leaf of the validators' hash. */
    public static ByteString validator(Hash key, long power) {
        return new Proto()
                .message(1, new Proto().bytes(1, key.bytes()))
                .number(2, power)
                .encoded();
    }

    /** An entry's result, both in a response and as a leaf of the results' hash. */
    public static ByteString result(Machine.Result result) {
        return new Proto().number(1, result.code()).bytes(2, result.data()).encoded();
    }

    /** Validators of equal power are ordered by address. */
    static List<Hash> ordered(List<Hash> keys) {
        return keys.stream()
                .sorted(Comparator.comparing(Machine::address, Arrays::compareUnsigned))
                .toList();
    }

    static byte[] hashOf(List<Hash> validators) {
        return new Tree(ordered(validators).stream()
                        .map(key -> validator(key, Genesis.POWER))
                        .toList())
                .root();
    }

    /**
     * Checks that more than two thirds of these validators have signed a header of this chain.
     *
     * @return how many have
     * @throws IllegalArgumentException if they have not
     */
    static int verify(JsonNode signedHeader, String chainId, List<Hash> validators) {
        JsonNode header = signedHeader.path("header");
        JsonNode commit = signedHeader.path("commit");
        String block = "block " + number(header, "height");
        require(header.path("chain_id").asString("").equals(chainId), block + " belongs to another ledger");
        require(
                Arrays.equals(hex(header, "validators_hash"), hashOf(validators)),
                block + " names validators that do not follow from the genesis file");
        require(
                number(commit, "height") == number(header, "height")
                        && Arrays.equals(hex(commit.path("block_id"), "hash"), hash(header)),
                "the signatures are not for " + block);
        List<Hash> keys = ordered(validators);
        int signers = 0;
        for (int i = 0; i < keys.size(); i++) {
            JsonNode vote = commit.path("signatures").path(i);
            if (number(vote, "block_id_flag") == FOR_THE_BLOCK) {
                byte[] signature =
                        Base64.getDecoder().decode(vote.path("signature").asString(""));
                byte[] message = signedVote(commit, vote, chainId);
                require(
                        signature.length == Ed25519.SIGNATURE_SIZE
                                && Ed25519.verify(signature, 0, keys.get(i).bytes(), 0, message, 0, message.length),
                        block + " has an invalid signature");
                signers++;
            }
        }
        require(
                3 * signers > 2 * keys.size(),
                "only " + signers + " of " + keys.size() + " validators signed " + block);
        return signers;
    }

    public static long number(JsonNode parent, String field) {
        return Long.parseLong(parent.path(field).asString("").transform(text -> text.isEmpty() ? "0" : text));
    }

    static byte[] hex(JsonNode parent, String field) {
        String digits = parent.path(field).asString("");
        require(
                digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit),
                "a block's " + field + " is not hexadecimal");
        return HexFormat.of().parseHex(digits);
    }

    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private static byte[] hash(JsonNode header) {
        JsonNode version = header.path("version");
        List<ByteString> leaves = new ArrayList<>();
        Stream.of(
                        new Proto().number(1, number(version, "block")).number(2, number(version, "app")),
                        new Proto().text(1, header.path("chain_id").asString("")),
                        new Proto().number(1, number(header, "height")),
                        timestamp(header.path("time")),
                        blockId(header.path("last_block_id")))
                .forEach(field -> leaves.add(field.encoded()));
        HASH_FIELDS.forEach(
                field -> leaves.add(new Proto().bytes(1, hex(header, field)).encoded()));
        return new Tree(leaves).root();
    }

    private static byte[] signedVote(JsonNode commit, JsonNode vote, String chainId) {
        return new Proto()
                .number(1, PRECOMMIT)
                .fixed64(2, number(commit, "height"))
                .fixed64(3, number(commit, "round"))
                .message(4, blockId(commit.path("block_id")))
                .message(5, timestamp(vote.path("timestamp")))
                .text(6, chainId)
                .delimited();
    }

    private static Proto blockId(JsonNode id) {
        JsonNode parts = id.path("parts");
        return new Proto()
                .bytes(1, hex(id, "hash"))
                .message(2, new Proto().number(1, number(parts, "total")).bytes(2, hex(parts, "hash")));
    }

    private static Proto timestamp(JsonNode text) {
        Instant time = Instant.parse(text.asString(""));
        return new Proto().number(1, time.getEpochSecond()).number(2, time.getNano());
    }
}
