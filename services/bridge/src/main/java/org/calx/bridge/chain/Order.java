package org.calx.bridge.chain;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.service.method.Field;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/** What the signers tell the portal to do. {@code Portal.sol} says what the fields mean for each action. */
public record Order(
        @Field("What the portal does.") Action action,

        @Field("The number of its transfer. The portal executes each number once.")
        long id,

        @Field("The recipient; the zero address if there is none.")
        String to,

        @Field("In hex: a lease's start, a token's id, a round, or a root hash.")
        String subject,

        @Field("Micros, GPU-hours, a price with 8 decimals, or a tree's size.")
        long amount,

        @Field(value = "A lease's end, or the time of a fixing.", unit = "seconds")
        long time,

        @Field(value = "The last time of a block that may execute it.", unit = "seconds")
        long deadline,

        @Field("A token's metadata, an index's name, or a signed checkpoint.")
        String text) {

    private static final String TUPLE = "(uint8,uint64,address,uint256,int64,uint64,uint64,string)";
    private static final String TYPE =
            "Order(uint8 action,uint64 id,address to,uint256 subject,int64 amount,uint64 time,uint64 deadline,string text)";

    /** In the contract's order. */
    public enum Action {
        WITHDRAW,
        MINT_LEASE,
        MINT_TITLE,
        REVOKE,
        PRICE,
        ANCHOR
    }

    /** The EIP-712 digest that signers sign. */
    public String digest(Portal portal) {
        return portal.digest(hash());
    }

    /** The EIP-712 hash of all its fields, which the portal emits when it executes it. */
    public String hash() {
        return Abi.hash(
                Hash.sha3String(TYPE),
                action.ordinal(),
                id,
                to,
                subject,
                amount,
                time,
                deadline,
                Hash.sha3String(text));
    }

    /** The call that executes it. @param signatures by signer */
    public String call(Map<String, String> signatures) {
        return Abi.call(
                "execute(" + TUPLE + ",bytes)",
                Abi.struct(action.ordinal(), id, to, subject, amount, time, deadline, new Utf8String(text)),
                join(signatures));
    }

    private static DynamicBytes join(Map<String, String> signatures) {
        return new DynamicBytes(Numeric.hexStringToByteArray(new TreeMap<>(signatures)
                .values().stream().map(Numeric::cleanHexPrefix).collect(Collectors.joining())));
    }
}
