package org.calx.identity;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.calx.service.Problem;
import org.calx.service.method.ApiException;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;
import org.calx.view.VenueView;

/** Shares out the exchange's table of accounts, whose rows are never freed. Each method runs on the service's thread. */
record AccountRows(Context context) {
    /** An estimate for a link with its mail and quotas, and for a user with their name and credentials. */
    private static final int SIGN_UP_STEP_BYTES = 4 << 10;

    /** @throws ApiException if sign-ups have used their share of the disk */
    void chargeSignUpStep() {
        context.runtime.shares().chargeSignUp(SIGN_UP_STEP_BYTES);
    }

    /** @throws ApiException if only the operator's rows are left */
    void requireRoomForSignUp() {
        if (isFullForSignUps()) {
            throw ServiceErrors.LIMIT_REACHED.because(
                    "the venue has no room for more sign-ups (limits.sign-up-percent = " + signUpPercent()
                            + " of capacity.accounts); ask its operator for an account");
        }
    }

    Optional<Problem> problem() {
        return context.settings
                .selfService()
                .signUp()
                .filter(_ -> isFullForSignUps())
                .map(_ -> new Problem(
                        Problem.Kind.HALTED,
                        "sign-ups have stopped, with %d of %d accounts open; raise capacity.accounts"
                                .formatted(used(), capacity())));
    }

    private boolean isFullForSignUps() {
        return capacity() > 0 && used() >= capacity() * signUpPercent() / 100;
    }

    private int signUpPercent() {
        return context.runtime.shares().levels().limits().signUpPercent();
    }

    private int used() {
        return context.runtime.venue().accounts().all().size();
    }

    /** 0 until the venue is open. */
    private int capacity() {
        return Optional.ofNullable(venue().limits())
                .map(limits -> limits.maxAccounts() - venue().skippedAccounts())
                .orElse(0);
    }

    /** The lowest free number. One that is set aside for a sign-up is taken only if no other is left. */
    int freeNumber(Transaction transaction) {
        Set<Integer> setAside = new HashSet<>(transaction.query("SELECT account FROM opening", row -> row.getInt(1)));
        int first = venue().lastSkippedAccountId() + 1;
        return IntStream.rangeClosed(first, capacity() + venue().skippedAccounts())
                .filter(number -> !setAside.contains(number) && isFree(number))
                .findFirst()
                .orElseGet(() -> IntStream.iterate(first, next -> next + 1)
                        .filter(this::isFree)
                        .findFirst()
                        .orElseThrow());
    }

    boolean isFree(int number) {
        return context.runtime.venue().accounts().find(number).isEmpty();
    }

    private VenueView venue() {
        return context.runtime.venue().venue();
    }
}
