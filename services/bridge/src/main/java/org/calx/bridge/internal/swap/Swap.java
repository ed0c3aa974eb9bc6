package org.calx.bridge.internal.swap;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** One party's view of a swap, with the checks that precede each step that cannot be undone. */
record Swap(Trader trader, Offer offer, Role role, Lock own, Lock other) {
    /** A node whose latest block is older lags, or its chain has halted. */
    static final long MAX_HEAD_AGE_S = 600;

    /** How much slower than now finality may become during a swap. */
    private static final int FINALITY_FACTOR = 2;

    /** The steps before the taker's deadline, in order. Each needs one margin of time. */
    enum Step {
        MAKER_LOCKS,
        TAKER_LOCKS,
        MAKER_CLAIMS
    }

    Swap(Trader trader, Offer offer, Role role) {
        this(trader, offer, role, lock(trader, offer, role, role), lock(trader, offer, role.other(), role));
    }

    private static Lock lock(Trader trader, Offer offer, Role sender, Role party) {
        Offer.Leg leg = offer.leg(sender);
        return switch (leg.asset().kind()) {
            case CASH -> new CashLock(trader, leg, offer.hashlock(), sender == party ? leg.sender() : leg.recipient());
            case TOKEN -> new TokenLock(trader, leg, offer.hashlock());
            case LEASE -> new LeaseLock(trader, leg, offer.hashlock());
        };
    }

    SwapFiles files() {
        return new SwapFiles(trader.folder(), offer);
    }

    void requireSafeToLock() {
        requireSafe(role == Role.MAKER ? Step.MAKER_LOCKS : Step.TAKER_LOCKS);
        own.requireLockable();
    }

    /** Checks that the nodes are current, that time and gas suffice for the remaining steps, and that the assets last. */
    void requireSafe(Step step) {
        long ownHeadS = own.read(false).timeS();
        long otherHeadS = other.read(false).timeS();
        long nowS = Math.max(trader.nowS(), Math.max(ownHeadS, otherHeadS));
        long oldestS = Math.min(ownHeadS, otherHeadS);
        Asset slower = offer.leg(oldestS == ownHeadS ? role : role.other()).asset();
        Checks.require(
                nowS - oldestS <= MAX_HEAD_AGE_S,
                "the node for " + slower + " is at " + Instant.ofEpochSecond(oldestS)
                        + ": it lags, its chain has halted, or a clock is wrong");

        long finalityS =
                (nowS - own.read(true).timeS()) + (nowS - other.read(true).timeS());
        long marginS = trader.grace().toSeconds() + FINALITY_FACTOR * finalityS;
        long neededS = (Step.values().length - step.ordinal()) * marginS;
        long makerDeadlineS = offer.maker().deadlineS();
        long takerDeadlineS = offer.taker().deadlineS();
        String tooClose = "the time locks are too close for the chains' finality and --grace: ";
        Checks.require(
                takerDeadlineS - nowS >= neededS, tooClose + "the taker's must have " + minutes(neededS) + " left");
        Checks.require(
                makerDeadlineS - takerDeadlineS >= marginS,
                tooClose + "the maker's must end " + minutes(marginS) + " after the taker's");
        Checks.require(makerDeadlineS - nowS <= Offer.MAX_LOCK_S, "both time locks must end within 30 days");
        for (Lock lock : List.of(own, other)) {
            lock.requireUsable(makerDeadlineS + marginS);
            lock.requireAccess();
        }
    }

    private static String minutes(long seconds) {
        return Math.ceilDiv(seconds, Duration.ofMinutes(1).toSeconds()) + " minutes";
    }

    /** Returns the terms and the risk, for the party to read before it agrees. */
    String summary() {
        return """
            You give %s.
            You get %s.
            Your lock pays %s. If that party walks away, you get your refund at %s.
            If you watch late, you can lose both: once the secret is revealed, your claim must be final by %s.
            Keep this command running, and run calx bridge swap follow on a second machine. The contracts are unaudited.""".formatted(
                own.describe(), other.describe(), offer.leg(role).recipient(), deadline(role), deadline(role.other()));
    }

    Instant deadline(Role sender) {
        return Instant.ofEpochSecond(offer.leg(sender).deadlineS());
    }
}
