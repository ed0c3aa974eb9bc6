package org.calx.bridge.internal.swap;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.calx.app.UserError;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.internal.swap.Lock.Reading;
import org.calx.bridge.internal.swap.Lock.State;
import org.calx.grid.client.RpcException;

/**
 * Takes one party's steps in a swap. Each round derives them from the two locks and from whether the secret is revealed, so a restart, a
 * second process and a reorganisation need no rules of their own.
 */
public final class Watcher {
    private final Swap swap;
    private final boolean mayCommit;
    private final Set<String> notes = new LinkedHashSet<>();
    private String revealedSecret;
    private boolean hasAccess;
    private int redeemAccountId;
    private Outcome outcome;

    /**
     * Creates a watcher.
     *
     * @param mayCommit whether it may lock the party's asset and reveal the secret
     */
    Watcher(Swap swap, boolean mayCommit) {
        this.swap = swap;
        this.mayCommit = mayCommit;
    }

    /** Makes the swap end by redeeming the received lease for an account of the venue. */
    public void redeemFor(int accountId) {
        redeemAccountId = accountId;
    }

    /** Returns the locks' states, the actions and the problems of the last round. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Does what is due, and returns the outcome once it is final. A failure on one chain does not stop a step on the other. */
    public Optional<Outcome> round() {
        notes.clear();
        Optional<Reading> own = read("your lock", swap.own(), swap.role());
        Optional<Reading> other =
                read("the other lock", swap.other(), swap.role().other());
        if (!hasAccess) {
            attempt("check the key", this::checkAccess);
        }
        if (revealedSecret == null) {
            attempt(
                    "read the secret",
                    () -> revealedSecret =
                            swap.files().secret(SwapFiles.REVEALED).orElse(null));
        }
        if (revealedSecret == null && (is(own, State.CLAIMED) || is(other, State.CLAIMED))) {
            attempt("keep the secret", () -> learnSecret(is(own, State.CLAIMED) ? swap.own() : swap.other()));
        }
        if (mayCommit && revealedSecret == null) {
            if (is(own, State.ABSENT)) {
                attempt("lock", this::lock);
            } else if (swap.role() == Role.MAKER && is(own, State.LOCKED) && !isExpired(own.get())) {
                attempt("reveal the secret", this::reveal);
            }
        }
        if (revealedSecret != null && is(other, State.LOCKED)) {
            notes.add("claiming");
            attempt("claim", () -> swap.other().claim(revealedSecret));
        }
        if (is(own, State.LOCKED) && isExpired(own.get()) && !is(other, State.CLAIMED)) {
            notes.add("refunding");
            attempt("refund", swap.own()::refund);
        }
        attempt("finish", is(other, State.CLAIMED) ? this::finishClaimed : this::finishUnclaimed);
        return Optional.ofNullable(outcome);
    }

    private void checkAccess() {
        swap.own().requireAccess();
        swap.other().requireAccess();
        hasAccess = true;
    }

    /** The secret is kept in memory first, so that a full disk does not stop the claim. */
    private void learnSecret(Lock claimed) {
        revealedSecret = claimed.secret();
        swap.files().save(SwapFiles.REVEALED, revealedSecret);
    }

    private void lock() {
        if (swap.role() == Role.MAKER || isOtherSecured()) {
            swap.requireSafeToLock();
            notes.add("locking");
            swap.own().lock();
        }
    }

    /** The decision is stored before any node sees the secret. From then on the party must claim, however late it is. */
    private void reveal() {
        if (isOtherSecured()) {
            swap.requireSafe(Swap.Step.MAKER_CLAIMS);
            Optional<String> secret = swap.files().secret(SwapFiles.SECRET);
            Checks.require(secret.isPresent(), swap.files().path(SwapFiles.SECRET) + " is missing or damaged");
            swap.files().save(SwapFiles.REVEALED, secret.get());
            revealedSecret = secret.get();
        }
    }

    private boolean isOtherSecured() {
        if (swap.other().read(true).state() != State.LOCKED
                || swap.other().read(false).state() != State.LOCKED) {
            notes.add("waiting for the other lock to be in a final block");
            return false;
        }
        swap.other().requireClaimable();
        return true;
    }

    private void finishClaimed() {
        if (swap.other().read(true).state() != State.CLAIMED) {
            notes.add("waiting for the claim to be final");
        } else if (redeemAccountId > 0 && swap.other() instanceof LeaseLock lease && lease.isOverUnredeemed()) {
            outcome = Outcome.NOT_REDEEMED;
        } else if (redeemAccountId > 0 && swap.other() instanceof LeaseLock lease && !lease.redeem(redeemAccountId)) {
            notes.add("redeeming the lease for account " + redeemAccountId);
        } else {
            outcome = Outcome.SWAPPED;
        }
    }

    private void finishUnclaimed() {
        Reading own = swap.own().read(true);
        outcome = switch (own.state()) {
            // Until the deadline, a lock that some process has sent may still be mined.
            case ABSENT -> isExpired(own) ? Outcome.CANCELLED : null;
            case LOCKED -> null;
            case CLAIMED ->
                Set.of(State.REFUNDED, State.LEASE_OVER)
                                .contains(swap.other().read(true).state())
                        ? Outcome.LOST
                        : null;
            case REFUNDED -> Outcome.CANCELLED;
            case LEASE_OVER -> Outcome.LEASE_OVER;
        };
    }

    private boolean isExpired(Reading own) {
        return own.timeS() >= swap.offer().leg(swap.role()).deadlineS();
    }

    private static boolean is(Optional<Reading> reading, State state) {
        return reading.isPresent() && reading.get().state() == state;
    }

    /** Returns a lock's latest state, or nothing if that is unknown. */
    private Optional<Reading> read(String name, Lock lock, Role sender) {
        try {
            Reading reading = lock.read(false);
            String state = reading.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            notes.add(name + ", with the deadline " + swap.deadline(sender) + ": " + state);
            if (swap.trader().nowS() - reading.timeS() > Swap.MAX_HEAD_AGE_S) {
                notes.add("the node for " + name + " lags, or its chain has halted; try another node");
            }
            return Optional.of(reading);
        } catch (ChainException | RpcException | UserError e) {
            notes.add("cannot read " + name + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private void attempt(String action, Runnable step) {
        try {
            step.run();
        } catch (ChainException | RpcException | UserError e) {
            notes.add("cannot " + action + ": " + e.getMessage());
        }
    }
}
