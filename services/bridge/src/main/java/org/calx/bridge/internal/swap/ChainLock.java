package org.calx.bridge.internal.swap;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.app.UserError;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Portal.Block;
import org.calx.bridge.chain.Submitter;
import org.web3j.crypto.Hash;

/** A lock in one of the two shipped contracts, which differ only in their terms and in how they are funded. */
abstract class ChainLock implements Lock {
    static final String LATEST = "latest";
    static final String FINAL = "finalized";

    /** Enough for a party's transactions on one chain at twice the present price. */
    private static final long RESERVE_GAS = 500_000;

    private static final long MAX_LOG_BLOCKS = 2_000;
    private static final String CLAIMED_TOPIC = Hash.sha3String("Claimed(bytes32,bytes32,bytes32)");

    final Offer.Leg leg;
    final String hashlock;
    final String token;
    final Node node;

    private final Trader trader;
    private final Submitter submitter;
    private final String termsType;

    ChainLock(Trader trader, Offer.Leg leg, String hashlock, String termsType) {
        this.trader = trader;
        this.leg = leg;
        this.hashlock = hashlock;
        this.termsType = termsType;
        long chainId = leg.asset().chainId();
        token = leg.asset().contract();
        node = trader.nodes().get(chainId);
        UserError.require(node != null, "name a node with --rpc " + chainId + "=URL");
        submitter = new Submitter(chainId, "chain " + chainId + "'s wallet", trader.wallet(), trader.maxGasPriceWei());
        String locks = LockContract.of(leg.asset()).address();
        Checks.require(
                locks.equals(leg.locks()),
                "the offer's lock contract must be " + locks + ", since the deployer of " + leg.locks()
                        + " may control it");
    }

    /** Returns the fields of the contract's struct {@code Terms}. */
    abstract Object[] terms();

    /** Returns the call by which the lock contract would pay the recipient. */
    abstract String payout();

    /** Returns whether the token can never move again after this block. */
    boolean isOver(Block block) {
        return false;
    }

    @Override
    public Reading read(boolean isFinal) {
        long chainId = node.quantity("eth_chainId");
        Checks.require(
                chainId == leg.asset().chainId(),
                node + " serves chain " + chainId + ", not " + leg.asset().chainId());
        Block block = Block.read(node, isFinal ? FINAL : LATEST);
        String number = Abi.hex(block.number());
        if (!LockContract.hasCode(node, leg.locks(), number)) {
            Checks.require(
                    isFinal,
                    "chain " + chainId + " has no lock contract for " + leg.asset()
                            + "; see calx bridge deploy-locks --help");
            return new Reading(State.ABSENT, block.timeS());
        }
        int ordinal =
                view(leg.locks(), number, "states(bytes32)", Abi.hash(terms())).intValue();
        Checks.require(ordinal >= 0 && ordinal <= State.REFUNDED.ordinal(), node + " returns an unknown state");
        State state = State.values()[ordinal];
        return new Reading(state == State.LOCKED && isOver(block) ? State.LEASE_OVER : state, block.timeS());
    }

    @Override
    public void requireAccess() {
        submitter.requireAffordable(node, RESERVE_GAS);
    }

    @Override
    public void requireClaimable() {
        Submitter.estimate(node, leg.locks(), token, payout());
        // An ERC-20 token may return false instead of reverting.
        String result = node.call("eth_call", Map.of("from", leg.locks(), "to", token, "data", payout()), LATEST)
                .asString("");
        Checks.require(!result.matches("0x0+"), token + " rejects a transfer to " + leg.recipient());
    }

    @Override
    public void claim(String secret) {
        send(leg.locks(), Abi.call("claim(" + termsType + ",bytes32)", terms()) + Abi.encode(secret));
    }

    @Override
    public void refund() {
        send(leg.locks(), Abi.call("refund(" + termsType + ")", terms()));
    }

    /** Searches backwards from the latest block, in ranges that shrink until the node accepts them. */
    @Override
    public String secret() {
        long blocks = MAX_LOG_BLOCKS;
        long last = Block.read(node, LATEST).number();
        while (last >= 0 && Block.read(node, Abi.hex(last)).timeS() >= leg.deadlineS() - Offer.MAX_LOCK_S) {
            try {
                Optional<String> secret = secretIn(Math.max(0, last - blocks + 1), last);
                if (secret.isPresent()) {
                    return secret.get();
                }
                last -= blocks;
            } catch (ChainException e) {
                if (!e.isRejected() || blocks == 1) {
                    throw e;
                }
                blocks /= 2;
            }
        }
        throw new ChainException(node + " has no event for the claim; use another node", true);
    }

    private Optional<String> secretIn(long firstBlock, long lastBlock) {
        List<String> topics = List.of(CLAIMED_TOPIC, Abi.hash(terms()));
        Map<String, Object> filter = Map.of(
                "address",
                leg.locks(),
                "topics",
                topics,
                "fromBlock",
                Abi.hex(firstBlock),
                "toBlock",
                Abi.hex(lastBlock));
        return node.call("eth_getLogs", filter)
                .valueStream()
                .map(log -> "0x%064x".formatted(Abi.words(log.path("data"), 1).getFirst()))
                .filter(secret -> Offer.hash(secret).equals(hashlock))
                .findFirst();
    }

    BigInteger view(String contract, String block, String signature, Object... arguments) {
        return Abi.view(node, contract, Abi.call(signature, arguments), block, 1)
                .getFirst();
    }

    void send(String contract, String data) {
        submitter.submit(node, contract, data, trader.nowS());
    }
}
