package org.calx.bridge;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.model.AccountStatus;
import org.calx.service.Problem;

/**
 * Says why transfers wait for the chain or a registry. The reasons follow from the last round and are not stored, so none outlives its cause.
 *
 * @param failures what has failed in that round
 * @param reverts why the chain rejects orders, by their ids
 */
record Waits(Link link, Book book, List<String> failures, Map<Long, String> reverts) {
    /** After this, an order that is not mined needs an operator. */
    private static final long OVERDUE_S = 1_800;

    /** The orders that the chain rejects, or that are overdue. */
    Stream<Problem> problems() {
        if (book.halted().isPresent() || link.sight().isEmpty()) {
            return Stream.empty();
        }
        // Anybody can cause a refund, and holding a restricted account's payment is intended.
        return book.in(State.SENDING).stream()
                .filter(t -> t.kind != Kind.REFUND && !link.orders.isWithheld(t))
                .filter(t -> !link.sight().orElseThrow().isMined(t.id))
                .filter(t -> reverts.containsKey(t.id) || book.nowS() > t.createdS + OVERDUE_S)
                .map(t -> new Problem(
                        t.kind == Kind.WITHDRAWAL ? Problem.Kind.STUCK_PAYMENT : Problem.Kind.HALTED,
                        t.kind.name().toLowerCase(Locale.ROOT) + " " + t.id + " " + sending(t)));
    }

    Optional<String> reason(Transfer t) {
        if (t.state == State.SENDING) {
            return Optional.of(sending(t));
        }
        boolean isAsset = t.kind == Kind.LEASE || t.kind == Kind.TITLE;
        if (isAsset && (t.state == State.PAYING || t.state == State.RETURNING)) {
            return obstacle().map(obstacle -> t.note == null ? obstacle : t.note + "; it " + obstacle);
        }
        return Optional.empty();
    }

    private String sending(Transfer t) {
        Round.Sight sight = link.sight().orElse(null);
        if (book.halted().isPresent() || sight == null) {
            return obstacle().orElse("waits for the bridge to read the chain");
        }
        if (sight.isMined(t.id)) {
            return "is mined, and " + obstacle().orElse("waits for its block to become final");
        }
        if (book.nowS() > t.order.deadline()) {
            return "has missed its deadline, and ends when a later block is final";
        }
        if (link.orders.isWithheld(t)) {
            AccountStatus status = link.orders.cash().status(t.accountId);
            return "waits while the account is "
                    + (status == AccountStatus.ACTIVE
                            ? "in default"
                            : status.name().toLowerCase(Locale.ROOT));
        }
        if (book.isFrozen(t)) {
            return "waits until the operator has checked its records";
        }
        if (sight.paused()) {
            return "waits while the portal is paused";
        }
        int missing = link.settings.missingSignatures(t, sight.rules());
        if (missing > 0) {
            return "waits for " + missing + (missing == 1 ? " more signature" : " more signatures");
        }
        if (reverts.containsKey(t.id)) {
            return "is rejected by the chain (" + reverts.get(t.id) + "), and is tried again until "
                    + Instant.ofEpochSecond(t.order.deadline());
        }
        return obstacle().orElse("waits for a block");
    }

    private Optional<String> obstacle() {
        return book.halted()
                .map(reason -> "waits while the bridge is halted: " + reason)
                .or(() -> failures.isEmpty() ? Optional.empty() : Optional.of("waits: " + String.join("; ", failures)));
    }
}
