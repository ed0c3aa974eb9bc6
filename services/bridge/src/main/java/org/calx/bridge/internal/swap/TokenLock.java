package org.calx.bridge.internal.swap;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.calx.app.UserError;
import org.calx.bridge.chain.Abi;

/** An ERC-20 token in {@code HashedTimeLock.sol}. */
final class TokenLock extends ChainLock {
    private static final String TERMS = "(address,address,address,uint256,bytes32,uint64)";
    private static final int MAX_DECIMALS = 36;

    TokenLock(Trader trader, Offer.Leg leg, String hashlock) {
        super(trader, leg, hashlock, TERMS);
    }

    private BigInteger units() {
        int decimals = view(token, LATEST, "decimals()").intValue();
        BigDecimal amount = leg.asset().number();
        UserError.require(
                decimals >= amount.scale() && decimals <= MAX_DECIMALS,
                leg.asset() + " does not fit the token's " + decimals + " decimals");
        return amount.movePointRight(decimals).toBigIntegerExact();
    }

    @Override
    Object[] terms() {
        return new Object[] {leg.sender(), leg.recipient(), token, units(), hashlock, leg.deadlineS()};
    }

    @Override
    String payout() {
        return Abi.call("transfer(address,uint256)", leg.recipient(), units());
    }

    @Override
    public String describe() {
        return leg.asset().number().toPlainString() + " of the token " + token + " on chain "
                + leg.asset().chainId();
    }

    @Override
    public void requireLockable() {
        BigInteger balance = view(token, LATEST, "balanceOf(address)", leg.sender());
        Checks.require(balance.compareTo(units()) >= 0, leg.sender() + " has less than " + describe());
    }

    @Override
    public void lock() {
        BigInteger allowance = view(token, LATEST, "allowance(address,address)", leg.sender(), leg.locks());
        if (allowance.compareTo(units()) >= 0) {
            send(leg.locks(), Abi.call("lock(" + TERMS + ")", terms()));
        } else {
            // Some tokens, such as USDT, change an allowance only from or to zero.
            BigInteger next = allowance.signum() == 0 ? units() : BigInteger.ZERO;
            send(token, Abi.call("approve(address,uint256)", leg.locks(), next));
        }
    }
}
