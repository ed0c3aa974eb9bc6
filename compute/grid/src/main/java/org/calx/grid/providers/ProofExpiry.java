package org.calx.grid.providers;

import java.time.Duration;
import java.util.Optional;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.GpuProofs;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.parts.GridClock;
import org.calx.service.facts.RelatedParties;
import org.jspecify.annotations.NullMarked;

/** Ages a node's proof. A node in use cannot renew it, so the hours in which an unrelated buyer rents any of its devices do not count. */
@NullMarked
record ProofExpiry(GridClock clock, RelatedParties relations) {
    private static final long MAX_EXTENSION_S = Duration.ofDays(30).toSeconds();

    /** Returns the change that is due to the proof. The caller runs it in a transaction. */
    Optional<Runnable> step(Node node) {
        GpuProofs proofs = node.proofs;
        if (proofs.capacity == null) {
            return Optional.empty();
        }
        long realS = clock.realS();
        long elapsedS = proofs.countedS == 0 ? 0 : realS - proofs.countedS;
        boolean isRented = node.bookings.stream().anyMatch(booking -> isUnrelatedRent(node, booking));
        long extensionS = Math.min(MAX_EXTENSION_S, proofs.extensionS + (isRented ? elapsedS : 0));
        if (realS - proofs.capacity.timeS() >= Challenges.RESULT_LIFE_S + extensionS) {
            return Optional.of(() -> proofs.capacity = null);
        }
        // Rent is stored once an hour.
        if (isRented && elapsedS > 0 && elapsedS < Amounts.HOUR_S) {
            return Optional.empty();
        }
        proofs.countedS = realS;
        return extensionS == proofs.extensionS ? Optional.empty() : Optional.of(() -> proofs.extensionS = extensionS);
    }

    private boolean isUnrelatedRent(Node node, Placement booking) {
        int buyer = booking.lease.accountId;
        return booking.units > 0
                && booking.covers(clock.nowS())
                && booking.lease.isLive()
                && !relations.areRelated(buyer, node.accountId)
                && !relations.areRelated(buyer, booking.payee);
    }
}
