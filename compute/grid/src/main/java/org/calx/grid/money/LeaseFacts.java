package org.calx.grid.money;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.contracts.Deposits;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Commission;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.parts.ContractValue;
import org.calx.model.Rating;
import org.calx.service.facts.EstateFacts.RentSale;
import org.calx.service.facts.EstateFacts.SaleState;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Field;
import tools.jackson.databind.node.ObjectNode;

/** What the finance service must know of leases: the rent of those that it finances, and the hours on which swaps settle. */
public record LeaseFacts(Grid grid, Bills bills) {
    private static final Set<Lease.Origin> FINANCEABLE =
            Set.of(Lease.Origin.RENT, Lease.Origin.BID, Lease.Origin.HEDGE);

    private static final String SOLD_BY =
            "? IN (seller, (SELECT account FROM cluster WHERE cluster.id = charge.cluster))";

    /** A statement that the finance service takes as it is. */
    public record SignedLease(
            @Field("The lease's rent so far and to come, as JSON.")
            String statement,

            @Field("The service's signature.") String signature) {}

    /** A lease, together with the parts that were resold or split off. */
    public record Contract(
            @Field("The first lease.") long lease,
            @Field("Its provider.") int account,

            @Field(value = "The real time of these facts.", unit = "s")
            long issuedS,

            @Field("The GPU model.") String model,
            @Field("Whether its machines are simulated.") boolean simulated,

            @Field(value = "The start of the unpaid time.", unit = "s")
            long startS,

            @Field(value = "The end of its last part.", unit = "s")
            long endS,

            @Field("The rent of the provider's machines, whoever owns them, and release fees.")
            long earnedMicros,

            @Field("The most that it can still pay to the provider itself.")
            long unpaidMicros,

            @Field("Whether it will earn nothing more.") boolean settled) {}

    /** Asks for the hours that were billed between an account and unrelated ones. */
    public record Meter(
            @Field("The caller's number of it.") long id,
            @Field("The account.") int account,

            @Field("Whether the hours that it rents count, or those that it sells.")
            boolean buys,

            @Field(value = "The GPU model.", max = 30) String model,

            @Field(value = "The period's start.", unit = "s")
            long fromS,

            @Field(value = "Its end.", unit = "s") long toS) {}

    /** @throws ApiException unless the account is the provider of a lease that can be financed */
    public SignedLease statement(int accountId, long leaseId) {
        Lease first = grid.leases
                .find(leaseId)
                .flatMap(lease -> grid.leases.find(lease.contract()))
                .filter(lease -> lease.counterparty() == accountId)
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("you are not the provider of a lease " + leaseId));
        if (!isFinanceable(first)) {
            throw GridErrors.WRONG_STATE.because(
                    "only a standard or guaranteed lease that an unrelated account has paid for can be financed");
        }
        ObjectNode facts = ApiJson.MAPPER.valueToTree(contract(first.id).orElseThrow());
        grid.contracts
                .find(first.id)
                .filter(FirmContract::isTendered)
                .filter(firm -> firm.months.stream().anyMatch(month -> month.leaseId == 0))
                .ifPresent(firm -> facts.put("rating", worseRating(firm).name()));
        String text = ApiJson.MAPPER.writeValueAsString(facts);
        return new SignedLease(text, grid.runtime.attest("grid.lease", text));
    }

    /** Rent that is not in escrow depends on the buyer's paying it, and on the provider's passing it on. */
    private Rating worseRating(FirmContract firm) {
        Deposits deposits = new Deposits(grid.runtime, grid.customers, grid.accounts);
        return Collections.max(List.of(deposits.rating(firm.accountId), deposits.rating(firm.provider.accountId)));
    }

    private boolean isFinanceable(Lease first) {
        return grid.contracts
                .find(first.id)
                .map(firm -> firm.state != FirmContractState.PENDING
                        && firm.state != FirmContractState.REJECTED
                        && !bills.group(firm.accountId).equals(bills.group(first.seller)))
                .orElseGet(() -> FINANCEABLE.contains(first.origin)
                        && first.tier != Tier.SPOT
                        && first.state != LeaseState.PENDING
                        && !first.awaitsRent
                        && !isRelated(first));
    }

    /** Empty if there is no such lease, as after a restore. */
    public Optional<Contract> contract(long id) {
        return grid.leases.find(id).map(first -> {
            List<Lease> parts = new ArrayList<>(List.of(first));
            parts.addAll(leases("SELECT lease FROM lease_part WHERE contract = ?", id));
            List<Lease> open = parts.stream()
                    .filter(lease -> lease.isOpen() && lease.state != LeaseState.PENDING)
                    .toList();
            long endS = parts.stream()
                    .filter(lease -> lease.state != LeaseState.REJECTED)
                    .mapToLong(lease -> lease.endS)
                    .max()
                    .orElse(first.endS);
            Recourse recourse = grid.contracts.find(id).map(this::recourse).orElse(new Recourse(0, 0));
            long pastRentMicros = recourse.dueMicros
                    + parts.stream()
                            .mapToLong(lease -> pastRentMicros(lease, first))
                            .sum();
            long comingRentMicros = recourse.comingMicros
                    + open.stream()
                            .mapToLong(lease -> unpaidMicros(lease, first.seller))
                            .sum();
            long commissionFreeMicros = parts.stream()
                    .mapToLong(lease -> lease.outageMicros + (lease.isOver() ? feesMicros(lease, first.seller) : 0))
                    .sum();
            // The rent of a lease of release 0.6 or earlier may already be sold with its commission.
            Commission commission = first.taxBps == null ? Commission.NONE : Commission.of(grid.sql(), id);
            return new Contract(
                    id,
                    first.seller,
                    grid.realS(),
                    first.model,
                    grid.cluster(first.clusterId).simulated,
                    open.stream().mapToLong(lease -> lease.settledS).min().orElse(endS),
                    endS,
                    pastRentMicros - commission.shareMicros(pastRentMicros) + commissionFreeMicros,
                    comingRentMicros - commission.shareMicros(comingRentMicros),
                    recourse.comingMicros == 0
                            && parts.stream().noneMatch(lease -> lease.isOpen() || mayLoseFee(lease))
                            && !holdsDefaultersDeposit(id));
        });
    }

    /** A dispute of a firm lease's fee can still turn its released hours into undelivered ones. */
    private boolean mayLoseFee(Lease lease) {
        return lease.released != null && grid.nowS() <= grid.outages().endS(lease.feeS, grid.settings.disputeWindowS());
    }

    /** The finance service stops asking about a settled lease, and would miss the deposit. */
    private boolean holdsDefaultersDeposit(long id) {
        return grid.contracts
                .find(id)
                .filter(firm -> firm.isOpen() && firm.defaulter == ContractSide.PROVIDER)
                .isPresent();
    }

    /** Rent that a firm contract will not pay, and that its provider still owes to a lender. */
    private record Recourse(long dueMicros, long comingMicros) {}

    /**
     * Rent that the provider has lost by its own failure is due at once. After the buyer's default the provider has the damages and its
     * nodes, and owes the cancelled rent as its time passes.
     */
    private Recourse recourse(FirmContract firm) {
        long dueMicros = firm.recourseMicros;
        long comingMicros = 0;
        for (FirmContract.Month month : firm.months) {
            if (month.cancelledBy == ContractSide.BUYER) {
                long atS = Math.clamp(grid.nowS(), month.startS, month.endS);
                long unitS = firm.gpus * (month.endS - month.startS) - month.resoldUnitS;
                long pastUnitS = Math.min(unitS, firm.gpus * (atS - month.startS));
                dueMicros += ContractValue.valueMicros(firm.netMicros(month.priceMicros), pastUnitS);
                comingMicros += ContractValue.valueMicros(firm.netMicros(month.priceMicros), unitS - pastUnitS);
            }
        }
        if (firm.runOnS != 0 && !firm.hasUnpaidMonths()) {
            dueMicros += Math.max(
                    0,
                    firm.runOnRentMicros
                            - grid.contractValues.of(firm).rentMicros(month -> month.startS >= firm.runOnS));
        }
        return new Recourse(dueMicros, comingMicros);
    }

    /** With recourse, the provider of a firm lease owes an investor the rent of all past hours, and of those that it has given up. */
    private long pastRentMicros(Lease lease, Lease first) {
        int provider = first.seller;
        if (first.isFirm) {
            return lease.netMicros(lease.undeliveredMicros)
                    + rentMicros(
                            lease,
                            (placement, fromS, toS) -> bookedUnitS(placement, fromS, Math.min(toS, lease.settledS)));
        }
        return rentMicros(
                lease,
                (placement, fromS, toS) -> grid.cluster(placement.clusterId).accountId == provider
                        ? placement.usage.sum(fromS, Math.max(fromS, Math.min(toS, lease.settledS)))
                        : 0);
    }

    private long feesMicros(Lease lease, int provider) {
        String charged = lease.taxBps == null ? "c.micros" : "c.micros - COALESCE(t.micros, 0)";
        long billedMicros = grid.sql()
                .number(
                        "SELECT SUM(" + charged + ") FROM charge c LEFT JOIN charge_tax t ON t.charge = c.id"
                                + " WHERE account = ? AND lease = ? AND seller = ? AND kind = 'FEE'",
                        lease.accountId,
                        lease.id,
                        provider);
        return billedMicros + lease.netMicros(Settlement.receivedFeeMicros(lease, provider));
    }

    private long unpaidMicros(Lease lease, int provider) {
        return rentMicros(
                lease,
                (placement, fromS, toS) ->
                        placement.payee == provider && grid.cluster(placement.clusterId).accountId == provider
                                ? bookedUnitS(placement, Math.max(lease.settledS, fromS), toS)
                                : 0);
    }

    private static long bookedUnitS(Placement placement, long fromS, long toS) {
        return placement.units * Math.max(0, Math.min(toS, placement.toS) - Math.max(fromS, placement.fromS));
    }

    @FunctionalInterface
    private interface Units {
        long seconds(Placement placement, long fromS, long toS);
    }

    /** At the provider's price, which a resale does not change. */
    private static long rentMicros(Lease lease, Units units) {
        long total = 0;
        for (Map.Entry<Long, Long> term : lease.pricesMicros.entrySet()) {
            long untilS = Objects.requireNonNullElse(lease.pricesMicros.higherKey(term.getKey()), lease.endS);
            for (Placement placement : lease.placements) {
                long priceMicros = lease.origin == Lease.Origin.RESALE && placement.costMicros != null
                        ? placement.costMicros
                        : term.getValue();
                total = Math.addExact(total, units.seconds(placement, term.getKey(), untilS) * priceMicros);
            }
        }
        return lease.netMicros(total / Amounts.HOUR_S);
    }

    /** The billed unit-seconds; empty while some of the period's hours may still be billed. */
    public Optional<Long> read(Meter meter) {
        boolean isBilling = grid.nowS() < meter.toS
                || grid.leases.open().stream()
                        .anyMatch(lease -> counts(meter, lease)
                                && lease.origin != Lease.Origin.AUCTION
                                && !lease.during(Math.max(meter.fromS, lease.settledS), meter.toS)
                                        .isEmpty());
        if (isBilling) {
            return Optional.empty();
        }
        return Optional.of(leases(
                        "SELECT DISTINCT lease FROM charge WHERE lease <> 0 AND booked_s >= ? AND "
                                + (meter.buys ? "account = ?" : SOLD_BY),
                        meter.fromS,
                        meter.account)
                .stream()
                .filter(lease -> counts(meter, lease))
                .mapToLong(lease -> lease.usedUnitS(meter.fromS, Math.clamp(lease.settledS, meter.fromS, meter.toS)))
                .sum());
    }

    private boolean counts(Meter meter, Lease lease) {
        if (!lease.model.equalsIgnoreCase(meter.model)) {
            return false;
        }
        // Resold hours stay the provider's sale.
        if (!meter.buys
                && lease.origin == Lease.Origin.RESALE
                && grid.cluster(lease.clusterId).accountId == meter.account) {
            return !bills.group(lease.accountId).equals(bills.group(meter.account));
        }
        return (meter.buys ? lease.accountId : lease.seller) == meter.account && !isRelated(lease);
    }

    private boolean isRelated(Lease lease) {
        return bills.group(lease.accountId).equals(bills.group(lease.seller));
    }

    private List<Lease> leases(String query, Object... arguments) {
        return grid.sql().query(query, row -> row.getLong(1), arguments).stream()
                .flatMap(id -> grid.leases.find(id).stream())
                .toList();
    }

    /** Takes the finance service's list of sold rent, and says how each sale stands. Internal: not a supported API. */
    public List<SaleState> sync(List<RentSale> sales) {
        return new SoldRents(grid, bills).sync(sales);
    }
}
