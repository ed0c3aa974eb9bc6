package org.calx.consortium.internal.chain;

import static org.calx.consortium.internal.chain.Headers.require;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.calx.consortium.Hash;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.rules.Machine;
import org.calx.supervision.audit.MerkleProofs;
import org.calx.supervision.audit.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Proof that the validators accepted an entry. It needs nothing else but the genesis file.
 *
 * @param entry the signed entry in Base64
 * @param member the name of its signer
 * @param index its position among the block's {@code count} entries
 * @param path from its result to the {@code last_results_hash} of the next block
 * @param block that next block
 */
public record Receipt(String entry, String member, int index, int count, List<Hash> path, SignedBlock block) {
    /**
     * A block's header with its validators' signatures, and how those validators follow from the founders.
     *
     * @param handovers oldest first
     */
    public record SignedBlock(List<Handover> handovers, JsonNode signedHeader) {
        /** @throws IllegalArgumentException with the cause, unless the validators of its height have signed it */
        public Signatures verify(Genesis genesis) {
            try {
                List<Hash> validators = genesis.validators();
                long height = 0;
                for (Handover handover : handovers) {
                    JsonNode header = handover.signedHeader().path("header");
                    Headers.verify(handover.signedHeader(), genesis.chainId(), validators);
                    validators = handover.nextValidators();
                    require(
                            Headers.number(header, "height") > height
                                    && Arrays.equals(
                                            Headers.hex(header, "next_validators_hash"), Headers.hashOf(validators)),
                            "a change of validators is not the one that was signed");
                    height = Headers.number(header, "height");
                }
                JsonNode header = signedHeader.path("header");
                require(Headers.number(header, "height") > height, "a change of validators comes after the block");
                int signers = Headers.verify(signedHeader, genesis.chainId(), validators);
                Instant time = Instant.parse(header.path("time").asString());
                return new Signatures(Headers.number(header, "height"), time, signers, validators.size());
            } catch (JacksonException | DateTimeException | NumberFormatException e) {
                throw new IllegalArgumentException("a block's header is malformed", e);
            }
        }
    }

    /** The last block that a set of validators signed, and the keys of the next set. */
    public record Handover(JsonNode signedHeader, List<Hash> nextValidators) {}

    /**
     * A verified block.
     *
     * @param time the median of the validators' clocks when they committed the block before it
     */
    public record Signatures(long height, Instant time, int signers, int validators) {}

    /** @throws IllegalArgumentException if the text is no receipt */
    public static Receipt parse(String json) {
        return LedgerJson.read(json, Receipt.class);
    }

    /** The entry, which only {@link #verify} vouches for. */
    public SignedEntry signedEntry() {
        return SignedEntry.parse(Base64.getDecoder().decode(entry));
    }

    /**
     * Verifies the receipt.
     *
     * @return the block after the entry's
     * @throws IllegalArgumentException with the cause, if it proves nothing
     */
    public Signatures verify(Genesis genesis) {
        Signatures signatures = block.verify(genesis);
        SignedEntry signed = signedEntry();
        require(signed.isAuthentic(), "the entry's signature is invalid");
        byte[] leaf = Sha256.leaf(
                Headers.result(Machine.Result.accepted(signed.id(), member)).toByteArray());
        byte[] root = Headers.hex(block.signedHeader().path("header"), "last_results_hash");
        require(
                MerkleProofs.includes(
                        index, count, leaf, path.stream().map(Hash::bytes).toList(), root),
                "the block does not show this entry as accepted");
        return signatures;
    }
}
