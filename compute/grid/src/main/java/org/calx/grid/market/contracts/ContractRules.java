package org.calx.grid.market.contracts;

import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.ForwardDeals;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.ModelCurve;
import org.calx.service.ServiceRuntime;

/** What firm contracts change about ordinary leases. */
public record ContractRules(
        GridClock clock,
        ServiceRuntime runtime,
        MarketPolicy policy,
        Table<Account> accounts,
        Table<Lease> leases,
        ForwardDeals forwardDeals) {
    /** A lease that ends sooner after it is agreed leaves the curve little time to move. */
    private static final long MIN_TERM_S = 24 * Amounts.HOUR_S;

    /** Binds the provider of a new lease, if the venue has firm leases. Spot, a job's own lease and a disk promise no time. */
    public void bind(Lease lease) {
        if (policy.hasFirmLeases()
                && lease.contractId == 0
                && lease.tier != Tier.SPOT
                && (lease.origin == Lease.Origin.RENT || lease.origin == Lease.Origin.BID)) {
            lease.bindProvider();
            noteCurve(lease, lease.startS, lease.endS);
        }
    }

    /** Notes the curve at which hours of a firm lease are agreed. Its provider owes any rise from there. */
    public void noteCurve(Lease lease, long fromS, long toS) {
        Lease first = leases.find(lease.contract()).orElse(lease);
        if (first.isFirm && fromS < toS && (toS - clock.nowS() > MIN_TERM_S || !first.agreedCurveMicros.isEmpty())) {
            if (first.agreedCurveMicros.isEmpty()) {
                first.agreeCurve(
                        forwardDeals.values().curves().productId(lease.model),
                        forwardDeals.values().curves().decayPpm(lease.model));
            }
            ModelCurve curve =
                    forwardDeals.values().curves().on(first.agreedProductId).of(lease.model, first.agreedDecayPpm);
            if (!curve.isEmpty()) {
                long meanMicros = curve.meanMicros(fromS, toS);
                var before = first.agreedCurveMicros.floorEntry(fromS);
                if (before == null || before.getValue() != meanMicros) {
                    first.agreedCurveMicros.put(fromS, meanMicros);
                }
            }
        }
    }

    /** Binds the provider of a converted lease, whose rent is held whole. */
    public FirmContract makeFirm(Lease converted, Conversion conversion) {
        FirmContract contract = new FirmContract();
        contract.id = converted.id;
        contract.sign();
        contract.accountId = converted.accountId;
        contract.buyer.accountId = converted.accountId;
        contract.provider.accountId = converted.seller;
        contract.clusterId = converted.clusterId;
        contract.model = converted.model;
        contract.productId = runtime.venue()
                .listings()
                .bySymbol(conversion.symbol)
                .map(future -> future.product.spec.productId())
                .orElse(0);
        contract.gpus = converted.units;
        contract.priceMicros = converted.priceMicros();
        contract.taxBps = converted.taxBps;
        contract.basisMicros = conversion.basisMicros;
        contract.provider.depositPercent = conversion.depositPercent;
        FirmContract.Month month = new FirmContract.Month();
        month.startS = converted.startS;
        month.endS = converted.endS;
        month.priceMicros = contract.priceMicros;
        month.leaseId = converted.id;
        contract.months.add(month);
        return forwardDeals.contracts().add(contract);
    }

    /** Whether its hours belong to a tendered contract, whose whole rent a lender can count on. */
    public boolean isTakeOrPay(Lease lease) {
        FirmContract contract = forwardDeals.contracts().get(lease.contract());
        return contract != null && contract.isTendered();
    }

    /** A brief outage must not free a buyer from a price that has become high. */
    public void requireReleasable(Lease lease) {
        if (isTakeOrPay(lease)) {
            throw GridErrors.WRONG_STATE.because("the hours of contract " + lease.contract()
                    + " cannot be released; lost hours earn credits, and unwanted ones can be sold in the lease book:"
                    + " paid hours with calx lease order sell --lease " + lease.id
                    + ", and unpaid months with calx lease resell " + lease.contract());
        }
    }

    /** A defaulter must not rent again at the lower price before it has paid. */
    public void requireNoClaim(int accountId) {
        Account account = accounts.get(accountId);
        if (account != null && account.hasContractClaims && account.owedMicros > 0) {
            throw GridErrors.WRONG_STATE.because("the account owes " + Amounts.decimal(account.owedMicros)
                    + " after a default; pay that in, and allow the service to hold it");
        }
    }
}
