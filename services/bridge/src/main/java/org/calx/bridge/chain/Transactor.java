package org.calx.bridge.chain;

import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.calx.api.internal.file.Bundled;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Sends single transactions and waits for them, for deployments and for people. */
public record Transactor(Node node, Wallet wallet) {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
    private static final int MIN_DECIMALS = 6;

    /** Creation code: NUMBER, PUSH1 0, MSTORE, PUSH1 32, PUSH1 0, RETURN. */
    private static final String RETURN_BLOCK_NUMBER = "0x4360005260206000f3";

    /** Calls a contract. @param arguments as for {@link Abi#encode} @throws ChainException if it reverts or is not mined */
    public JsonNode send(String contract, String signature, Object... arguments) {
        return transact(contract, Abi.call(signature, arguments));
    }

    /** Deploys one of the shipped contracts. @return its address */
    public String deploy(String name, Object... arguments) {
        return Abi.address(transact("", resource(name + ".bin").strip() + Abi.encode(arguments))
                .path("contractAddress")
                .asString(""));
    }

    /**
     * Deploys a portal, which creates its lease and title tokens.
     *
     * @throws ChainException also if the chain or the token is one that the portal cannot work with
     */
    public Portal deployPortal(String stablecoin, Rules rules) {
        requireOwnBlockNumbers();
        try {
            requireMicros(stablecoin);
        } catch (ChainException e) {
            throw e.isRejected() ? e.ofToken() : e;
        }
        return new Portal(node.quantity("eth_chainId"), deploy("Portal", stablecoin, rules.encoded()));
    }

    /**
     * Pauses a portal. A call to an address without a contract would succeed and stop nothing, so the chain is checked first.
     *
     * @throws ChainException also if the node serves another chain, or the wallet is not one of the portal's signers
     */
    public void pause(Portal portal) {
        long chainId = node.quantity("eth_chainId");
        if (chainId != portal.chainId()) {
            throw new ChainException("the node serves chain " + chainId + ", not " + portal.chainId(), true);
        }
        if (!hasCode(portal.address())) {
            throw new ChainException("there is no portal at " + portal.address() + " on chain " + chainId, true);
        }
        if (portal.word(node, "latest", "isSigner(address)", wallet.address()).signum() == 0) {
            throw new ChainException(wallet.address() + " is not a signer of this portal", true);
        }
        send(portal.address(), "pause()");
    }

    private boolean hasCode(String address) {
        return node.call("eth_getCode", address, "latest").asString("").length() > "0x".length();
    }

    /** The portal's digests cover {@code block.number}, which on Arbitrum is the parent chain's. No deposit could be verified there. */
    private void requireOwnBlockNumbers() {
        long head = node.quantity("eth_blockNumber");
        JsonNode seen = node.call("eth_call", Abi.request("", "", RETURN_BLOCK_NUMBER), Abi.hex(head));
        // Some nodes run a call as if in the next block.
        if (Math.abs(Abi.words(seen, 1).getFirst().longValue() - head) > 1) {
            throw new ChainException(
                    "contracts on this chain see another chain's block numbers, which the bridge does not support",
                    true);
        }
    }

    private void requireMicros(String stablecoin) {
        if (!hasCode(stablecoin)) {
            throw new ChainException("there is no contract at " + stablecoin + " on this chain", true);
        }
        long decimals = Abi.view(node, stablecoin, Abi.call("decimals()"), "latest", 1)
                .getFirst()
                .longValue();
        if (decimals < MIN_DECIMALS) {
            throw new ChainException(
                    "the stablecoin has " + decimals + " decimals and needs at least " + MIN_DECIMALS, true);
        }
    }

    /** A file of the compiled contracts, such as {@code Portal.abi.json}. */
    public static String resource(String file) {
        return Bundled.text(Transactor.class, "/org/calx/bridge/contracts/" + file);
    }

    /** Sends call data. @param to empty to create a contract @return the receipt */
    public JsonNode transact(String to, String data) {
        long gas = node.quantity("eth_estimateGas", Abi.request(wallet.address(), to, data));
        long nonce = node.quantity("eth_getTransactionCount", wallet.address(), "pending");
        String signed = wallet.transaction(
                node.quantity("eth_chainId"),
                nonce,
                Fees.Market.of(node).offer(Long.MAX_VALUE),
                gas + gas / 4,
                to,
                data);
        String problem = "";
        try {
            node.call("eth_sendRawTransaction", signed);
        } catch (ChainException e) {
            // Without an answer the node may still have taken it.
            if (e.isRejected() && !e.isAlreadyHeld()) {
                throw e;
            }
            problem = e.getMessage();
        }
        String creates = to.isEmpty()
                ? ", which creates "
                        + ContractUtils.generateContractAddress(wallet.address(), BigInteger.valueOf(nonce)) + ","
                : "";
        return receipt(Hash.sha3(signed), creates, problem);
    }

    /** A failed query says nothing about the transaction: geth, for one, fails while it indexes. */
    private JsonNode receipt(String hash, String creates, String sendProblem) {
        String problem = sendProblem;
        long endNs = System.nanoTime() + PATIENCE.toNanos();
        for (int attempt = 0;
                System.nanoTime() - endNs < 0 && !Thread.currentThread().isInterrupted();
                attempt++) {
            JsonNode receipt = NullNode.getInstance();
            try {
                receipt = node.call("eth_getTransactionReceipt", hash);
            } catch (ChainException e) {
                problem = e.getMessage();
            }
            if (!receipt.isNull()) {
                if (Abi.quantity(receipt.path("status")) != 1) {
                    throw new ChainException("transaction " + hash + " has reverted", true);
                }
                return receipt;
            }
            LockSupport.parkNanos(Math.min(attempt * PAUSE.toNanos(), MAX_PAUSE.toNanos()));
        }
        throw new ChainException(
                "transaction " + hash + creates + " has no receipt yet; look it up before sending it again"
                        + (problem.isEmpty() ? "" : ": " + problem),
                false);
    }
}
