package org.calx.grid.money;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.state.Account;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.SoldRent;
import org.calx.service.facts.EstateFacts.RentSale;
import org.calx.service.facts.EstateFacts.SaleState;

/** Pays sold rent from escrow to its buyer, in whose earnings it counts. It is the only class that changes a {@link SoldRent}. */
record SoldRents(Grid grid, Bills bills) {
    /** Takes the finance service's list of sales, and says how each stands. */
    List<SaleState> sync(List<RentSale> sales) {
        Set<List<Long>> sold = sales.stream()
                .filter(sale -> sale.investor() != 0)
                .map(sale -> List.of(sale.id(), sale.lease()))
                .collect(Collectors.toSet());
        for (Account account : List.copyOf(grid.accounts.open())) {
            account.soldRents
                    .entrySet()
                    .removeIf(each -> !sold.contains(List.of(each.getKey(), each.getValue().leaseId)));
        }
        return sales.stream().map(this::sync).toList();
    }

    private SaleState sync(RentSale sale) {
        Account seller = grid.account(sale.seller());
        boolean isNew = !seller.soldRents.containsKey(sale.id());
        SoldRent rent = seller.soldRents.getOrDefault(sale.id(), new SoldRent());
        List<Object> before = List.of(rent.leftMicros, rent.hasRecourse, rent.nodeIds.size());
        // A title may have changed hands between the sale and this call. A node that comes later must be the seller's.
        List<Node> nodes = nodes(sale)
                .filter(node -> isNew || node.payee() == sale.seller())
                .toList();
        if (sale.followsGpus()) {
            nodes.forEach(node -> rent.nodeIds.add(node.id));
        }
        if (sale.investor() != 0) {
            rent.leaseId = sale.lease();
            rent.investorId = sale.investor();
            rent.fromMicros = sale.fromMicros();
            rent.faceMicros = sale.faceMicros();
            rent.hasRecourse = sale.recourse();
            long collectableMicros = sale.collectableMicros() + waitingDepositMicros(sale);
            // Only the finance service knows what a lease has earned that a restore has lost.
            long dueMicros = grid.leases.find(rent.leaseId).isEmpty() ? rent.faceMicros : earnedMicros(rent);
            rent.leftMicros = Math.min(collectableMicros, Math.max(rent.leftMicros, dueMicros - rent.paidMicros));
            if (isNew || !before.equals(List.of(rent.leftMicros, rent.hasRecourse, rent.nodeIds.size()))) {
                seller.soldRents.put(sale.id(), rent);
            }
        }
        Stream<Node> earners = sale.followsGpus()
                ? rent.nodeIds.stream().map(grid.nodes::get).filter(Objects::nonNull)
                : nodes.stream();
        return new SaleState(
                sale.id(),
                rent.paidMicros,
                rent.leftMicros,
                earners.flatMap(SoldRents::uuids).toList());
    }

    private long waitingDepositMicros(RentSale sale) {
        FirmContract contract = grid.contracts.get(sale.lease());
        return contract != null && contract.financing == FirmContract.Financing.DEPOSIT_WAITS
                ? contract.provider.heldMicros
                : 0;
    }

    private Stream<Node> nodes(RentSale sale) {
        List<Long> partIds = grid.sql()
                .query("SELECT lease FROM lease_part WHERE contract = ?", row -> row.getLong(1), sale.lease());
        return Stream.concat(Stream.of(sale.lease()), partIds.stream())
                .map(grid.leases::get)
                .filter(Objects::nonNull)
                .flatMap(lease -> lease.during(lease.settledS, lease.endS).stream())
                .map(placement -> placement.node)
                .filter(node -> node != null
                        && node.accountId == sale.seller()
                        && uuids(node).noneMatch(sale.exemptUuids()::contains))
                .distinct();
    }

    private static Stream<String> uuids(Node node) {
        return node.spec.uuids().stream().map(uuid -> uuid.toLowerCase(Locale.ROOT));
    }

    private long earnedMicros(SoldRent rent) {
        return new LeaseFacts(grid, bills)
                .contract(rent.leaseId)
                .map(facts -> Math.clamp(facts.earnedMicros() - rent.fromMicros, 0, rent.faceMicros))
                .orElse(0L);
    }

    /**
     * Splits rent that is about to be paid: first the sale of this lease, then the arrears of other sales, oldest first.
     *
     * @param pay takes an investor and its part
     * @return what is left for the payee
     */
    long divert(Lease lease, int payee, long micros, ObjLongConsumer<Integer> pay) {
        List<Placement> own = lease.placements.stream()
                .filter(placement -> placement.payee == payee)
                .toList();
        Account seller = own.isEmpty() ? null : grid.accounts.get(grid.cluster(own.getLast().clusterId).accountId);
        if (seller == null || seller.soldRents.isEmpty()) {
            return micros;
        }
        long restMicros = micros;
        for (SoldRent rent : seller.soldRents.values().stream()
                .sorted(Comparator.comparing(each -> each.leaseId != lease.contract()))
                .toList()) {
            boolean isSellers = payee == seller.accountId && (rent.hasRecourse || rent.leaseId == lease.contract());
            long boundUnits = own.stream()
                    .filter(placement -> isSellers || rent.nodeIds.contains(placement.nodeId))
                    .mapToLong(placement -> placement.units)
                    .sum();
            if (restMicros > 0 && boundUnits > 0) {
                long boundMicros = Math.multiplyExact(restMicros, boundUnits)
                        / own.stream().mapToLong(placement -> placement.units).sum();
                restMicros -= take(payee, rent, earnedMicros(rent), boundMicros, pay);
            }
        }
        return restMicros;
    }

    /** The same for a payment in place of rent, such as a release fee or damages. It counts up to the face value at once. */
    long divertProceeds(int sellerId, long leaseId, long micros, ObjLongConsumer<Integer> pay) {
        Account seller = grid.account(sellerId);
        long restMicros = micros;
        for (SoldRent rent : seller.soldRents.values()) {
            if (rent.leaseId == leaseId) {
                restMicros -= take(sellerId, rent, rent.faceMicros, restMicros, pay);
            }
        }
        return restMicros;
    }

    private long take(int payee, SoldRent rent, long dueMicros, long maxMicros, ObjLongConsumer<Integer> pay) {
        long micros = Math.max(0, Math.min(maxMicros, dueMicros - rent.paidMicros - rent.leftMicros));
        if (micros > 0) {
            rent.paidMicros += micros;
            pay.accept(rent.investorId, micros);
        }
        return micros;
    }
}
