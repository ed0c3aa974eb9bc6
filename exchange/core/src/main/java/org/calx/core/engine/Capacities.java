package org.calx.core.engine;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.calx.core.reference.DutyTable;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Products;
import org.calx.model.CapacityUse;
import org.calx.model.CapacityUse.Table;

/** Counts how full the venue's tables are. It changes nothing, and is not for the order path. */
final class Capacities {
    private Capacities() {}

    /** @param venue null before the opening */
    static List<CapacityUse> of(Venue venue) {
        if (venue == null) {
            return List.of();
        }
        int instruments = count(venue.instruments.highestId(), venue.instruments::exists);
        return List.of(
                new CapacityUse(
                        Table.ACCOUNTS,
                        venue.accounts.count(),
                        venue.limits.maxAccounts() - venue.house.gaps.skippedAccounts()),
                new CapacityUse(Table.INSTRUMENTS, instruments, venue.limits.maxInstruments()),
                new CapacityUse(Table.ORDERS, venue.orders.orders().size(), venue.limits.maxOrders()),
                new CapacityUse(
                        Table.SESSIONS,
                        venue.liveness.sessions().size(),
                        venue.liveness.sessions().capacity()),
                new CapacityUse(Table.API_KEYS, venue.apiKeys.registered(), venue.apiKeys.capacity()),
                new CapacityUse(Table.SENDERS, venue.senders.count(), Senders.MAX_SENDERS),
                new CapacityUse(Table.PRODUCTS, count(Products.CAPACITY, venue.products::exists), Products.CAPACITY),
                new CapacityUse(Table.MARKETS, count(Markets.CAPACITY, venue.markets::exists), Markets.CAPACITY),
                new CapacityUse(Table.MAKER_DUTIES, venue.duties.size(), DutyTable.CAPACITY));
    }

    private static int count(int highestId, IntPredicate exists) {
        return (int) IntStream.rangeClosed(1, highestId).filter(exists).count();
    }
}
