package org.calx.bridge.internal.swap;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Portal.Block;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.utils.Numeric;

/** A lease in {@code LeaseTimeLock.sol}. It holds all of the lease's tokens, since a part cannot be redeemed. */
final class LeaseLock extends ChainLock {
    private static final String TRANSFER = "safeTransferFrom(address,address,uint256,uint256,bytes)";

    private final long tokenId;

    /** A lease's terms on its chain. The end is 0 once it is redeemed or revoked. */
    private record Lease(long gpuHours, long startS, long endS) {}

    LeaseLock(Trader trader, Offer.Leg leg, String hashlock) {
        super(trader, leg, hashlock, "(address,address,address,uint256,uint256,bytes32,uint64)");
        tokenId = leg.asset().number().longValueExact();
    }

    private Lease lease(String block) {
        List<BigInteger> words = Abi.view(node, token, Abi.call("terms(uint256)", tokenId), block, 3);
        Checks.require(words.getFirst().signum() > 0, "there is no " + leg.asset());
        return new Lease(
                words.get(0).longValue(), words.get(1).longValue(), words.get(2).longValue());
    }

    private long units() {
        return lease(LATEST).gpuHours;
    }

    private String portal() {
        return Abi.address(view(token, LATEST, "portal()"));
    }

    private boolean holdsAll(String holder, String block) {
        return view(token, block, "balanceOf(address,uint256)", holder, tokenId).longValue() == units();
    }

    @Override
    Object[] terms() {
        return new Object[] {leg.sender(), leg.recipient(), token, tokenId, units(), hashlock, leg.deadlineS()};
    }

    @Override
    String payout() {
        return Abi.call(TRANSFER, leg.locks(), leg.recipient(), tokenId, units(), DynamicBytes.DEFAULT);
    }

    @Override
    boolean isOver(Block block) {
        return lease(Abi.hex(block.number())).endS <= block.timeS();
    }

    @Override
    public String describe() {
        Lease lease = lease(LATEST);
        return "%s, which is %d GPU-hours from %s to %s, used or not"
                .formatted(
                        leg.asset(),
                        lease.gpuHours,
                        Instant.ofEpochSecond(lease.startS),
                        Instant.ofEpochSecond(lease.endS));
    }

    @Override
    public void requireLockable() {
        Checks.require(holdsAll(leg.sender(), LATEST), leg.sender() + " does not hold all hours of " + leg.asset());
    }

    @Override
    public void requireUsable(long untilS) {
        long endS = lease(LATEST).endS;
        Checks.require(endS > 0, "the lease is redeemed or revoked");
        Checks.require(
                endS > untilS, "the lease ends at " + Instant.ofEpochSecond(endS) + ", too early for these time locks");
        Checks.require(
                view(portal(), LATEST, "paused()").signum() == 0,
                "the lease cannot be redeemed while its portal is paused");
    }

    @Override
    public void lock() {
        byte[] data = Numeric.hexStringToByteArray(Abi.encode(leg.recipient(), hashlock, leg.deadlineS()));
        send(token, Abi.call(TRANSFER, leg.sender(), leg.locks(), tokenId, units(), new DynamicBytes(data)));
    }

    /** Returns whether the lease ended or was revoked, in a final block, before its recipient redeemed it. */
    boolean isOverUnredeemed() {
        Block block = Block.read(node, FINAL);
        return isOver(block) && holdsAll(leg.recipient(), Abi.hex(block.number()));
    }

    /** Redeems a claimed lease for an account, and returns whether its tokens have left the recipient in a final block. */
    boolean redeem(int accountId) {
        if (holdsAll(leg.recipient(), LATEST)) {
            send(portal(), Abi.call("redeemLease(uint64,uint32)", tokenId, accountId));
        }
        return !holdsAll(leg.recipient(), FINAL);
    }
}
