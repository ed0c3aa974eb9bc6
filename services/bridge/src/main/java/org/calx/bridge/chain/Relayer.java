package org.calx.bridge.chain;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
    private static final int SKIP_ROUNDS = 5;
    private static final int MAX_DOUBLINGS = 12;

    private final Portal portal;
    private final Wallet wallet;
    private final Submitter submitter;
    private final Map<Long, Long> skipUntilRound = new HashMap<>();
    private final Map<Long, String> reverts = new ConcurrentHashMap<>();

    /** How often an order was in a transaction that reverted against its estimate. Such an order is sent alone. */
    private final Map<Long, Integer> failures = new HashMap<>();

    private List<Long> sentIds = List.of();
    private long round;

    /** An order with enough signatures. @param call makes its call data, which costs signing */
    public record Ready(long id, Supplier<String> call) {}

    /** Pays gas from this wallet, which nothing else may use. */
    public Relayer(Portal portal, Wallet wallet, long maxGasPriceWei) {
        this.portal = portal;
        this.wallet = wallet;
        submitter = new Submitter(portal.chainId(), "the relayer", wallet, maxGasPriceWei);
    }

    /** Sends those that would succeed, unless a recent transaction is still waiting. @throws ChainException if no node takes it */
    public void relay(Nodes nodes, List<Ready> orders, long nowS) {
        round++;
        skipUntilRound.values().removeIf(until -> until <= round);
        Set<Long> ids = orders.stream().map(Ready::id).collect(Collectors.toSet());
        reverts.keySet().retainAll(ids);
        failures.keySet().retainAll(ids);
        if (orders.isEmpty()) {
            return;
        }
        if (submitter.refresh(nodes)) {
            sentIds.forEach(this::failed);
        }
        if (!submitter.isDue(nowS)) {
            return;
        }
        Map<Long, String> batch = new LinkedHashMap<>();
        long gas = fill(nodes, orders, batch);
        if (!batch.isEmpty()) {
            sentIds = List.copyOf(batch.keySet());
            submitter.send(nodes, raised(gas), portal.address(), multicall(batch.values()), nowS);
        }
    }

    /** Why the chain rejects orders, by their ids. Any thread may ask. */
    public Map<Long, String> reverts() {
        return Map.copyOf(reverts);
    }

    /** A recipient's hook can pass the estimate and revert in the block, at the relayer's cost, so the pause doubles each time. */
    private void failed(long id) {
        int count = failures.merge(id, 1, Integer::sum);
        if (sentIds.size() == 1) {
            skipUntilRound.put(id, round + ((long) SKIP_ROUNDS << Math.min(count, MAX_DOUBLINGS)));
            reverts.put(id, "its transaction has reverted");
        }
    }

    /** Tries each order after those before it, so one that reverts holds up no other. @return the batch's gas */
    private long fill(Nodes nodes, List<Ready> orders, Map<Long, String> batch) {
        long gas = 0;
        for (Ready order : orders.stream()
                .filter(each -> !skipUntilRound.containsKey(each.id()))
                .limit(MAX_TRIALS)
                .toList()) {
            boolean goesAlone = failures.containsKey(order.id());
            if (batch.size() == MAX_BATCH || goesAlone && !batch.isEmpty()) {
                break;
            }
            batch.put(order.id(), order.call().get());
            long needed = estimate(nodes, order.id(), batch);
            if (needed > MAX_BATCH_GAS) {
                batch.remove(order.id());
                skipUntilRound.put(order.id(), round + SKIP_ROUNDS + orders.size() / MAX_TRIALS);
            } else if (goesAlone) {
                return needed;
            } else {
                gas = needed;
            }
        }
        return gas;
    }

    /** A quorum must expect success, or one node could get a reverting order into every batch. Records why the last order fails. */
    private long estimate(Nodes nodes, long lastId, Map<Long, String> batch) {
        Map<String, String> call = Abi.request(wallet.address(), portal.address(), multicall(batch.values()));
        List<Long> estimates = nodes.confirmed(node -> node.quantity("eth_estimateGas", call, "latest"));
        if (!nodes.hasQuorum()) {
            throw new ChainException("too few nodes estimate gas: " + nodes.problem(), false);
        }
        long gas = estimates.stream()
                .filter(each -> each <= MAX_BATCH_GAS)
                .max(Long::compare)
                .orElse(Long.MAX_VALUE);
        reverts.remove(lastId);
        if (estimates.isEmpty()) {
            String reason = Reverts.reason(nodes.problem());
            // It was mined after the round had read the chain.
            if (!"AlreadyExecuted".equals(reason)) {
                reverts.put(lastId, reason);
            }
        } else if (gas > MAX_BATCH_GAS && batch.size() == 1) {
            reverts.put(lastId, "it needs more than " + MAX_BATCH_GAS + " gas");
        }
        return gas;
    }

    private static long raised(long amount) {
        return amount + amount / 4 + 1;
    }

    private static String multicall(Collection<String> calls) {
        return Abi.call(
                "multicall(bytes[])",
                new DynamicArray<>(
                        DynamicBytes.class,
                        calls.stream()
                                .map(call -> new DynamicBytes(Numeric.hexStringToByteArray(call)))
                                .toList()));
    }
}
