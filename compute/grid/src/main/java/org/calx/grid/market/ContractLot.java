package org.calx.grid.market;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.market.contracts.LateMonths;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.FirmContract.Month;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Order;
import org.calx.grid.state.Placement;
import org.calx.model.Currency;
import org.calx.view.AccountView;
import org.calx.view.margin.Withdrawable;

/**
 * The nodes of a contract's unpaid months. They leave it for the buyer's leases when an instalment is held, or earlier for another
 * buyer's, whose prepaid rent then takes the place of that part of the instalment.
 *
 * @param lot the lease that sets them aside
 */
record ContractLot(Grid grid, Leases leases, FirmContract contract, Lease lot) {
    /** Empty unless a contract of this number has unpaid months. */
    static Optional<ContractLot> find(Grid grid, Leases leases, long id) {
        return Optional.ofNullable(grid.contracts.get(id))
                .filter(contract -> contract.state == FirmContractState.ACTIVE && contract.hasUnpaidMonths())
                .map(contract -> new ContractLot(grid, leases, contract, grid.leases.get(id)));
    }

    /** What it has of each node throughout an interval. */
    List<Placement> nodes(long fromS, long toS) {
        Map<Node, List<Placement>> byNode = lot.during(fromS, toS).stream()
                .collect(Collectors.groupingBy(placement -> placement.node, LinkedHashMap::new, Collectors.toList()));
        List<Placement> whole = new ArrayList<>();
        byNode.forEach((node, pieces) -> {
            long coveredS = pieces.stream()
                    .mapToLong(piece -> Math.min(piece.toS, toS) - Math.max(piece.fromS, fromS))
                    .sum();
            if (coveredS == toS - fromS) {
                whole.add(Placement.on(
                        node,
                        pieces.stream().mapToInt(piece -> piece.units).min().orElseThrow(),
                        fromS,
                        toS));
            }
        });
        return whole;
    }

    /** Its nodes in each stretch of an interval in which they, and their price, do not change. */
    List<List<Placement>> stretches(long fromS, long toS) {
        NavigableSet<Long> edgesS = new TreeSet<>(List.of(fromS, toS));
        lot.placements.forEach(placement -> edgesS.addAll(List.of(placement.fromS, placement.toS)));
        if (contract.pricing == ContractPricing.INDEX) {
            months(fromS, toS).forEach(month -> edgesS.add(month.startS));
        }
        return edgesS.subSet(fromS, toS).stream()
                .map(startS -> nodes(startS, edgesS.higher(startS)))
                .filter(placements -> !placements.isEmpty())
                .toList();
    }

    List<Month> months(long fromS, long toS) {
        return contract.months.stream()
                .filter(month -> month.startS < toS && fromS < month.endS)
                .toList();
    }

    /** What the provider gets for an hour of a window. */
    private long costMicros(long startS) {
        return grid.contractValues
                .of(contract)
                .grossPriceMicros(months(startS, startS + 1).getFirst());
    }

    /** What its buyer loses if so many nodes of an offer are sold. */
    long lossMicros(Order offer, int nodes) {
        return offer.window.valueMicros(Math.max(0, costMicros(offer.window.startS()) - offer.priceMicros), nodes);
    }

    /** An instalment that is being held must keep its amount, and at the index the loss may have outgrown its hold. */
    boolean canSell(Order offer) {
        return contract.buyer.pendingRentMicros == 0
                && offer.heldMicros >= lossMicros(offer, offer.openNodes())
                && lackingMicros() == 0;
    }

    /** What its buyer must pay in before a resale, after which the contract no longer backs its futures. */
    long lackingMicros() {
        Currency currency = grid.settings.currency();
        AccountView buyer = grid.runtime.venue().accounts().get(contract.accountId);
        return buyer.cover().lackingWithoutMicros(contract.id, currency, Withdrawable.requiredMicros(buyer, currency));
    }

    /** Gives its nodes up to a lease that has bought them from an offer. */
    void sell(Order offer, Lease bought) {
        long costMicros = costMicros(bought.startS);
        bought.buyFrom(contract.accountId, lot);
        for (Placement taken : bought.placements) {
            taken.costMicros = costMicros;
            remove(taken);
        }
        leases.journal.leases().coverResaleLoss(Held.order(offer), bought, costMicros);
        leases.settlement.countResaleLoss(
                grid.leases.find(contract.months.getFirst().leaseId).orElseThrow(), bought.coverMicros);
    }

    /** Takes the hours of that lease, once it has its number, out of the instalments. */
    void countSold(Lease bought) {
        for (Month month : months(bought.startS, bought.endS)) {
            month.priceMicros = bought.placements.getFirst().costMicros;
            month.resoldUnitS +=
                    bought.units * (Math.min(month.endS, bought.endS) - Math.max(month.startS, bought.startS));
            if (lot.during(month.startS, month.endS).isEmpty()) {
                markPaid(month, bought);
            }
        }
    }

    /** Moves what is left of a month's nodes, and its rent from the buyer's held cash, into leases. */
    void roll(Month month) {
        // Time that passed while the rent was late is not billed.
        long lastS = lot.during(month.startS, month.endS).stream()
                .mapToLong(placement -> Math.min(placement.toS, month.endS) - 1)
                .max()
                .orElseThrow();
        List<Lease> parts = stretches(Math.clamp(grid.nowS(), month.startS, lastS), month.endS).stream()
                .map(placements -> Slices.match(lot.model, placements, month.priceMicros)
                        .lease(contract.accountId, Lease.Origin.HEDGE, null))
                .toList();
        long rentMicros = grid.contractValues.of(contract).instalmentMicros(month);
        for (Lease lease : parts) {
            long micros = lease == parts.getLast()
                    ? rentMicros
                    : Math.min(rentMicros, lease.valueMicros(lease.startS, lease.endS));
            rentMicros -= micros;
            lease.becomeMonthOf(lot, contract.userId);
            leases.journal.fund(Purpose.RENT, Held.security(contract, contract.buyer), Held.rent(lease), micros);
            grid.leaseStates.move(lease, LeaseState.RESERVED);
            leases.open(lease);
            grid.note(lease, "month " + (contract.months.indexOf(month) + 1) + " of contract " + contract.id);
        }
        new Successions(grid, leases)
                .onPaid(
                        parts.getFirst(),
                        new LateMonths(grid.clock, grid.customers, grid.leases, grid.contracts)
                                .keptIn(contract, month));
        markPaid(month, parts.getFirst());
        if (lot.isOpen()) {
            for (Placement past : lot.during(0, month.endS)) {
                remove(Placement.on(past.node, past.units, past.fromS, Math.min(past.toS, month.endS)));
            }
            lot.begin(month.endS, month.priceMicros);
        }
    }

    private void markPaid(Month month, Lease lease) {
        if (months(0, month.startS).stream().noneMatch(Month::isUnpaid)) {
            contract.paymentDueS = 0;
        }
        month.leaseId = lease.id;
        if (!contract.hasUnpaidMonths()) {
            leases.free(lot);
        }
    }

    private void remove(Placement taken) {
        for (Placement old : lot.during(taken.fromS, taken.toS)) {
            if (old.node == taken.node) {
                long fromS = Math.max(old.fromS, taken.fromS);
                long toS = Math.min(old.toS, taken.toS);
                keep(old, old.units, old.fromS, fromS);
                keep(old, old.units - taken.units, fromS, toS);
                keep(old, old.units, toS, old.toS);
                old.cut(0, grid.nowS());
                lot.placements.remove(old);
            }
        }
    }

    private void keep(Placement old, int units, long fromS, long toS) {
        if (units > 0 && fromS < toS) {
            Placement kept = Slices.copy(old, units, fromS, toS);
            lot.placements.add(kept);
            grid.book(lot, kept);
        }
    }
}
