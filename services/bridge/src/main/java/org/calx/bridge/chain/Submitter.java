package org.calx.bridge.chain;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.web3j.crypto.Hash;

/** Keeps one transaction of a wallet in flight, and prices it. An offer rises only while nodes hold a transaction that is not mined. */
public final class Submitter {
    private static final long REPLACE_AFTER_S = 60;
    private static final int GWEI_DIGITS = 9;

    private final long chainId;
    private final String walletName;
    private final Wallet wallet;
    private final long maxGasPriceWei;
    private long nonce = -1;
    private long sentAtS = Long.MIN_VALUE;
    private String sentHash;
    private Fees waiting;
    private String problem;

    /**
     * Creates a submitter for one chain.
     *
     * @param walletName what messages call the wallet
     */
    public Submitter(long chainId, String walletName, Wallet wallet, long maxGasPriceWei) {
        this.chainId = chainId;
        this.walletName = walletName;
        this.wallet = wallet;
        this.maxGasPriceWei = maxGasPriceWei;
    }

    /** Sends a call through one node, unless the last one is still recent. Repeat it until the call has had its effect. */
    public void submit(Node node, String to, String data, long nowS) {
        Nodes nodes = new Nodes(List.of(node), 1);
        refresh(nodes);
        if (isDue(nowS)) {
            long gas = estimate(node, wallet.address(), to, data);
            send(nodes, gas + gas / 2, to, data, nowS);
        }
    }

    /** Throws a {@link ChainException} unless the wallet can pay for this much gas at the market's price. */
    public void requireAffordable(Node node, long gas) {
        capWei(new Nodes(List.of(node), 1), Fees.Market.of(node), gas);
    }

    /** Returns the gas that a call needs after the latest block, or throws a {@link ChainException} with the contract's error. */
    public static long estimate(Node node, String from, String to, String data) {
        try {
            return node.quantity("eth_estimateGas", Abi.request(from, to, data), "latest");
        } catch (ChainException e) {
            throw e.isRejected()
                    ? new ChainException(to + " rejects the call: " + Reverts.reason(e.getMessage()), true)
                    : e;
        }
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

    /** Calls a contract, in place of a transaction that is waiting. @throws ChainException if it cannot pay, or no node takes it */
    void send(Nodes nodes, long gas, String to, String data, long nowS) {
        Fees.Market market = market(nodes);
        long capWei = capWei(nodes, market, gas);
        Optional<Fees> raised = Optional.ofNullable(waiting).flatMap(old -> market.replacing(old, capWei));
        boolean isAtLimit = waiting != null && raised.isEmpty();
        // At the limit a first offer is sent, which nodes take only if they have dropped the waiting transaction.
        Fees fees = raised.orElseGet(() -> market.offer(capWei));
        String signed = wallet.transaction(chainId, nonce, fees, gas, to, data);
        List<Boolean> taken = nodes.each(node -> offer(node, signed));
        sentAtS = nowS;
        problem = null;
        if (taken.isEmpty()) {
            problem = "no node takes the transaction: " + nodes.problem();
        } else if (isAtLimit) {
            problem = walletName + "'s transaction is not mined although it offers up to " + gwei(waiting.maxFeeWei())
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

    /** Returns the max fee for a unit of gas, which must cover the market's price. */
    private long capWei(Nodes nodes, Fees.Market market, long gas) {
        long capWei = Math.min(maxGasPriceWei, affordableWei(nodes, gas));
        if (market.priceWei() > maxGasPriceWei) {
            throw new ChainException(
                    "gas costs " + gwei(market.priceWei()) + ", more than max-gas-price, " + gwei(maxGasPriceWei),
                    true);
        }
        if (market.priceWei() > capWei) {
            throw new ChainException(walletName + " " + wallet.address() + " has too little ether for gas", true);
        }
        return capWei;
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
                walletName + "'s balance", node -> Abi.wei(node.call("eth_getBalance", wallet.address(), "latest")));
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
