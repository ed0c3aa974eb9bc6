package org.calx.venue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.ProtocolVersion;
import org.calx.model.VenueLimits;
import org.calx.view.VenueMirror;

/** The difference between the {@code capacity} section and a running venue. */
final class CapacityChange {
    // From ./calx bench accounts, rounded up.
    private static final long BYTES_PER_ACCOUNT = 510;
    private static final long BYTES_PER_INSTRUMENT = 1_500;
    private static final long BYTES_PER_ORDER = 110;
    private static final long BASE_BYTES = 96L << 20;
    private static final int MIB_BITS = 20;

    private CapacityChange() {}

    /** @throws UserError if the file lowers a capacity, or the venue's protocol version or its nodes' heap does not allow the raise */
    static Optional<VenueChange> between(VenueFolder folder, VenueLimits file, VenueMirror venue) {
        VenueLimits current = venue.venue().limits();
        RaiseLimits raise = new RaiseLimits(
                Math.min(file.maxAccounts() + venue.venue().skippedAccounts(), VenueLimits.MAX_ACCOUNTS),
                file.maxInstruments(),
                file.maxOrders(),
                current.maxOrdersPerAccount(),
                current.maxFillsPerCommand());
        VenueLimits wanted = raise.applyTo(current);
        if (wanted.equals(current)) {
            return Optional.empty();
        }
        if (!current.canRiseTo(wanted)) {
            throw conflict(
                    folder,
                    "capacity cannot be lowered; set at least accounts = %d, instruments = %d and orders = %d"
                            .formatted(
                                    current.maxAccounts() - venue.venue().skippedAccounts(),
                                    current.maxInstruments(),
                                    current.maxOrders()));
        }
        // A venue without markets is still being founded, which takes it to the newest version.
        if (venue.venue().protocolVersion() < ProtocolVersion.OPEN_VENUE.number()
                && !venue.listings().markets().isEmpty()) {
            throw conflict(folder, "capacity is fixed before protocol version 11; upgrade the venue first");
        }
        requireHeap(folder, wanted);
        List<String> details = new ArrayList<>();
        describe(details, "accounts", current.maxAccounts(), wanted.maxAccounts());
        describe(details, "instruments", current.maxInstruments(), wanted.maxInstruments());
        describe(details, "orders", current.maxOrders(), wanted.maxOrders());
        return Optional.of(new VenueChange("capacity", details, raise));
    }

    /** Every node allocates the tables at the same place in the log, so too small a heap would stop them all. */
    private static void requireHeap(VenueFolder folder, VenueLimits limits) {
        long tableBytes = BYTES_PER_ACCOUNT * limits.maxAccounts()
                + BYTES_PER_INSTRUMENT * limits.maxInstruments()
                + BYTES_PER_ORDER * limits.maxOrders();
        long neededBytes = BASE_BYTES + 2 * tableBytes;
        long heapBytes = Deployment.inForce(folder).heapBytes();
        if (heapBytes < neededBytes) {
            throw conflict(
                    folder,
                    "this capacity needs runtime.heap = %dm or more, but the nodes run with %dm; raise the heap alone, restart with calx up, then raise the capacity"
                            .formatted(Math.ceilDiv(neededBytes, 1 << MIB_BITS), heapBytes >> MIB_BITS));
        }
    }

    private static void describe(List<String> details, String key, int from, int to) {
        if (from != to) {
            details.add(key + ": " + from + " -> " + to);
        }
    }

    private static UserError conflict(VenueFolder folder, String problem) {
        return new UserError(ExitCode.CONFLICT, folder.config() + ": " + problem);
    }
}
