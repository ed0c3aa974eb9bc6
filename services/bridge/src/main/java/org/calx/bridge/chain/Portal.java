package org.calx.bridge.chain;

import java.math.BigInteger;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/** A deployed {@code Portal.sol}. @param address in lower case */
public record Portal(long chainId, String address) {
    private static final String DOMAIN =
            "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)";

    /** A block's header, as far as the bridge needs it. */
    public record Block(long number, String hash, long timeS) {

        /** @param tag a name such as {@code finalized}, or a number in hex */
        public static Block read(Node node, String tag) {
            JsonNode block = node.call("eth_getBlockByNumber", tag, false);
            return new Block(
                    Abi.quantity(block.path("number")),
                    "0x%064x".formatted(Abi.words(block.path("hash"), 1).getFirst()),
                    Abi.quantity(block.path("timestamp")));
        }
    }

    /** The EIP-712 digest of a struct's hash, which binds it to this chain and contract. */
    String digest(String structHash) {
        String domain = Abi.hash(
                Hash.sha3String(DOMAIN), Hash.sha3String("Calx bridge"), Hash.sha3String("1"), chainId, address);
        return Hash.sha3("1901" + Abi.encode(domain, structHash));
    }

    /** The first word that a function returns. @param block a tag, or a number in hex */
    public BigInteger word(Node node, String block, String signature, Object... arguments) {
        return Abi.view(node, address, Abi.call(signature, arguments), block, 1).getFirst();
    }

    public Rules rules(Node node, String block) {
        return Rules.of(Abi.view(node, address, Abi.call("rules()"), block, Rules.MIN_WORDS));
    }
}
