package org.calx.bridge.chain;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.web3j.crypto.Hash;

/** Keeps one transaction of a wallet in flight, and prices it. An offer rises only while nodes hold a transaction that is not mined. */
final class Submitter {
    private static final long REPLACE_AFTER_S = 60;
    private static final int GWEI_DIGITS = 9;

    private final Portal portal;
    private final Wallet wallet;
    private final long maxGasPriceWei;
    private long nonce = -1;
    private long sentAtS = Long.MIN_VALUE;
    private String sentHash;
    private Fees waiting;
    private String problem;

    Submitter(Portal portal, Wallet wallet, long maxGasPriceWei) {
        this.portal = portal;
        this.wallet = wallet;
        this.maxGasPriceWei = maxGasPriceWei;
    }

    /** Reads the wallet's nonce. @return whether the last transaction has been mined since the last call, and has reverted */
    boolean refresh(Nodes nodes) {
        long next = nodes.reached(
                "the nonce", node -> node.quantity("eth_getTransactionCount", wallet.address(), "latest"));
        if (next == nonce) {
            return false;
        }
        String hash = sentHash;
        nonce = next;
        sentAtS = Long.MIN_VALUE;
        sentHash = null;
        waiting = null;
        problem = null;
        return hash != null
                && nodes.each(node -> node.call("eth_getTransactionReceipt", hash)
                                .path("status")
                                .asString(""))
                        .contains("0x0");
    }

    /** Whether it is time to send. @throws ChainException while the last attempt's problem stands */
    boolean isDue(long nowS) {
        if (nowS >= sentAtS + REPLACE_AFTER_S) {
            return true;
        }
        requireNoProblem();
        return false;
    }

    /** Calls the portal, in place of a transaction that is waiting. @throws ChainException if it cannot pay, or no node takes it */
    void send(Nodes nodes, long gas, String data, long nowS) {
        Fees.Market market = market(nodes);
        long capWei = Math.min(maxGasPriceWei, affordableWei(nodes, gas));
        if (market.priceWei() > maxGasPriceWei) {
            throw new ChainException(
                    "gas costs " + gwei(market.priceWei()) + ", more than max-gas-price, " + gwei(maxGasPriceWei),
                    true);
        }
        if (market.priceWei() > capWei) {
            throw new ChainException("the relayer " + wallet.address() + " has too little ether for gas", true);
        }
        Optional<Fees> raised = Optional.ofNullable(waiting).flatMap(old -> market.replacing(old, capWei));
        boolean isAtLimit = waiting != null && raised.isEmpty();
        // At the limit a first offer is sent, which nodes take only if they have dropped the waiting transaction.
        Fees fees = raised.orElseGet(() -> market.offer(capWei));
        String signed = wallet.transaction(portal.chainId(), nonce, fees, gas, portal.address(), data);
        List<Boolean> taken = nodes.each(node -> offer(node, signed));
        sentAtS = nowS;
        problem = null;
        if (taken.isEmpty()) {
            problem = "no node takes the transaction: " + nodes.problem();
        } else if (isAtLimit) {
            problem = "the relayer's transaction is not mined although it offers up to " + gwei(waiting.maxFeeWei())
                    + " in a market at " + gwei(market.priceWei()) + "; more would exceed "
                    + (market.replacing(waiting, Long.MAX_VALUE).isEmpty()
                            ? "twice the market's price"
                            : capWei == maxGasPriceWei ? "max-gas-price" : "its ether");
        } else {
            waiting = fees;
        }
        if (taken.contains(true)) {
            sentHash = Hash.sha3(signed);
        }
        requireNoProblem();
    }

    /** @return false if the node holds a transaction with this nonce already, perhaps from before a restart */
    private static boolean offer(Node node, String signed) {
        try {
            node.call("eth_sendRawTransaction", signed);
            return true;
        } catch (ChainException e) {
            if (e.isAlreadyHeld()) {
                return false;
            }
            throw e;
        }
    }

    /** The highest price that a quorum confirms, so that one node cannot raise it. */
    private static Fees.Market market(Nodes nodes) {
        return nodes.reached("the gas price", Fees.Market::of, Comparator.comparingLong(Fees.Market::priceWei));
    }

    /** For a unit of gas. Nodes want the max fee to be covered, although less is paid. */
    private long affordableWei(Nodes nodes, long gas) {
        long balanceWei = nodes.reached(
                "the relayer's balance", node -> Abi.wei(node.call("eth_getBalance", wallet.address(), "latest")));
        return balanceWei == Long.MAX_VALUE ? balanceWei : balanceWei / gas;
    }

    private void requireNoProblem() {
        if (problem != null) {
            throw new ChainException(problem, true);
        }
    }

    private static String gwei(long wei) {
        return BigDecimal.valueOf(wei, GWEI_DIGITS).stripTrailingZeros().toPlainString() + " gwei";
    }
}
