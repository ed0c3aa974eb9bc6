package org.calx.bridge.chain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.utils.Numeric;

/**
 * Gets signed orders mined, in batches, with one transaction in flight. It stores nothing: the portal executes each order once, so after a
 * crash or a reorganisation it is enough to send whatever would still succeed.
 */
public final class Relayer {
    private static final int MAX_BATCH = 16;
    private static final int MAX_TRIALS = 48;
    private static final long MAX_BATCH_GAS = 8_000_000;
    private static final long REPLACE_AFTER_S = 60;
    private static final int SKIP_ROUNDS = 5;

    private final Portal portal;
    private final Wallet wallet;
    private final long maxGasPriceWei;
    private final Map<Long, Long> skipUntilRound = new HashMap<>();
    private long round;
    private long sentNonce = -1;
    private long sentPriceWei;
    private long sentAtS;
    private String rejection;

    /** An order with enough signatures. @param call makes its call data, which costs signing */
    public record Ready(long id, Supplier<String> call) {}

    /** Pays gas from this wallet, which nothing else may use. */
    public Relayer(Portal portal, Wallet wallet, long maxGasPriceWei) {
        this.portal = portal;
        this.wallet = wallet;
        this.maxGasPriceWei = maxGasPriceWei;
    }

    /** Sends those that would succeed, unless a recent transaction is still waiting. @throws ChainException if no node takes it */
    public void relay(Nodes nodes, List<Ready> orders, long nowS) {
        round++;
        skipUntilRound.values().removeIf(until -> until <= round);
        if (orders.isEmpty()) {
            return;
        }
        long nonce = nodes.reached(
                "the nonce", node -> node.quantity("eth_getTransactionCount", wallet.address(), "latest"));
        boolean replaces = nonce == sentNonce;
        if (replaces && nowS < sentAtS + REPLACE_AFTER_S) {
            requireTaken();
            return;
        }
        List<String> batch = new ArrayList<>();
        long gas = fill(nodes, orders, batch);
        if (batch.isEmpty()) {
            return;
        }
        long marketWei = nodes.reached("the gas price", node -> node.quantity("eth_gasPrice"));
        if (marketWei > maxGasPriceWei) {
            throw new ChainException("gas costs " + marketWei + " wei, more than max-gas-price", true);
        }
        // Nodes replace a waiting transaction only by one that pays a tenth more.
        long priceWei = Math.min(maxGasPriceWei, raised(Math.max(marketWei, replaces ? sentPriceWei : 0)));
        requireEther(nodes, raised(gas), priceWei);
        sentPriceWei = priceWei;
        sentNonce = nonce;
        sentAtS = nowS;
        String signed = wallet.transaction(
                portal.chainId(), nonce, sentPriceWei, raised(gas), portal.address(), multicall(batch));
        rejection =
                nodes.each(node -> node.call("eth_sendRawTransaction", signed)).isEmpty() ? nodes.problem() : null;
        requireTaken();
    }

    /** Without this check an empty wallet would look like a stuck transaction, and drive the price to its max. */
    private void requireEther(Nodes nodes, long gas, long priceWei) {
        long balanceWei = nodes.reached(
                "the relayer's balance", node -> Abi.wei(node.call("eth_getBalance", wallet.address(), "latest")));
        if (balanceWei < Long.MAX_VALUE && balanceWei / gas < priceWei) {
            throw new ChainException("the relayer " + wallet.address() + " has too little ether for gas", true);
        }
    }

    private void requireTaken() {
        if (rejection != null) {
            throw new ChainException("no node takes the transaction: " + rejection, true);
        }
    }

    /** Tries each order after those before it, so one that reverts holds up no other. @return the batch's gas */
    private long fill(Nodes nodes, List<Ready> orders, List<String> batch) {
        long gas = 0;
        for (Ready order : orders.stream()
                .filter(each -> !skipUntilRound.containsKey(each.id()))
                .limit(MAX_TRIALS)
                .toList()) {
            if (batch.size() == MAX_BATCH) {
                break;
            }
            batch.add(order.call().get());
            long needed = estimate(nodes, multicall(batch));
            if (needed <= MAX_BATCH_GAS) {
                gas = needed;
            } else {
                batch.removeLast();
                skipUntilRound.put(order.id(), round + SKIP_ROUNDS + orders.size() / MAX_TRIALS);
            }
        }
        return gas;
    }

    /** A quorum must expect success, or one node could get a reverting order into every batch. */
    private long estimate(Nodes nodes, String data) {
        return nodes
                .confirmed(node -> node.quantity(
                        "eth_estimateGas",
                        Map.of("from", wallet.address(), "to", portal.address(), "data", data),
                        "latest"))
                .stream()
                .filter(gas -> gas <= MAX_BATCH_GAS)
                .max(Long::compare)
                .orElse(Long.MAX_VALUE);
    }

    private static long raised(long amount) {
        return amount + amount / 4 + 1;
    }

    private static String multicall(List<String> calls) {
        return Abi.call(
                "multicall(bytes[])",
                new DynamicArray<>(
                        DynamicBytes.class,
                        calls.stream()
                                .map(call -> new DynamicBytes(Numeric.hexStringToByteArray(call)))
                                .toList()));
    }
}
