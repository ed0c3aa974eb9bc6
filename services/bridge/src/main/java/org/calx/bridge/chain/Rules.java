package org.calx.bridge.chain;

import java.math.BigInteger;
import java.util.List;
import org.calx.service.method.Field;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicStruct;

/** Who signs for a portal, and how many of them each action needs. */
public record Rules(
        @Field("The signers' addresses.") List<String> signers,

        @Field("Signatures for mints, anchors, and withdrawals within the daily limits.")
        int quorum,

        @Field("Signatures for an index round.") int priceQuorum,

        @Field("Signatures for other withdrawals, and for new rules.")
        int largeQuorum,

        @Field(value = "What the vault pays in a UTC day without the large quorum.", unit = "micros")
        long dailyLimitMicros) {

    static final int MIN_WORDS = 7;

    /** The signatures that an order needs. */
    public int needed(Order order, boolean large) {
        return order.action() == Order.Action.PRICE ? priceQuorum : large ? largeQuorum : quorum;
    }

    DynamicStruct encoded() {
        return Abi.struct(
                new DynamicArray<>(
                        Address.class,
                        signers.stream().sorted().map(Address::new).toList()),
                quorum,
                priceQuorum,
                largeQuorum,
                dailyLimitMicros);
    }

    static Rules of(List<BigInteger> words) {
        return new Rules(
                words.stream().skip(MIN_WORDS).map(Abi::address).toList(),
                words.get(2).intValue(),
                words.get(3).intValue(),
                words.get(4).intValue(),
                words.get(5).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue());
    }
}
