package org.calx.bridge.chain;

import java.math.BigInteger;
import java.util.List;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/**
 * Something that has happened at the portal. Messages are numbered from 1 without gaps.
 *
 * @param accountId as the sender typed it, so it may name no account
 * @param subject the id of an order or a token
 * @param orderHash the {@link Order#hash() hash} of an executed order; else zero
 */
public record Message(
        long number,
        long block,
        Kind kind,
        String sender,
        long accountId,
        long subject,
        long micros,
        String orderHash) {
    static final String TOPIC = Hash.sha3String("Message(uint64,uint8,address,uint32,uint64,uint64,bytes32)");

    /** The digest before the first message. */
    public static final String NO_DIGEST = "0x" + "0".repeat(64);

    /** In the contract's order. */
    public enum Kind {
        DEPOSITED,
        EXECUTED,
        REDEEMED
    }

    /** The digest of all messages up to this one: 24 bytes, padded to a word. */
    public String digest(String previous) {
        return Abi.hash(previous, block, number, kind.ordinal(), sender, accountId, subject, micros, orderHash)
                        .substring(0, 50)
                + "0".repeat(16);
    }

    static Message of(JsonNode log) {
        List<BigInteger> words = Abi.words(log.path("data"), 6);
        if (words.getFirst().compareTo(BigInteger.valueOf(Kind.values().length)) >= 0) {
            throw new ChainException("a node's log is malformed", true);
        }
        return new Message(
                Abi.words(log.at("/topics/1"), 1).getFirst().longValue(),
                Abi.quantity(log.path("blockNumber")),
                Kind.values()[words.get(0).intValue()],
                Abi.address(words.get(1)),
                words.get(2).longValue(),
                words.get(3).longValue(),
                words.get(4).longValue(),
                "0x%064x".formatted(words.get(5)));
    }
}
