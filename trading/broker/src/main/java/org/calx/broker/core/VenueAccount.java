package org.calx.broker.core;

import java.util.Map;
import java.util.TreeMap;

/** An account at a venue, the broker's or a client's own, as far as its ledger has been read. */
final class VenueAccount {
    /** Empty for the broker's. */
    final String client;

    /** The position in each symbol after the last row. */
    final Map<String, Long> ledgerLots = new TreeMap<>();

    long ledgerId = -1;
    long ledgerMs;

    /** Why a client's account cannot be used now, or empty. */
    String fault = "";

    VenueAccount(String client) {
        this.client = client;
    }

    boolean isClients() {
        return !client.isEmpty();
    }

    /** Whether it has positions that a reconciliation cannot see. */
    boolean hidesLots() {
        return !fault.isEmpty() && ledgerLots.values().stream().anyMatch(lots -> lots != 0);
    }

    /** Whether it can take orders. A client's is funded only after its opening balance has been read. */
    boolean isUsable() {
        return fault.isEmpty() && (!isClients() || ledgerId >= 0);
    }

    /** In the broker's lots. */
    long lots(Listing listing) {
        return ledgerLots.getOrDefault(listing.contract.symbol(), 0L) * listing.contract.lotSize();
    }
}
