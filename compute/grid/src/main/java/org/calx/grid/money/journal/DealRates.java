package org.calx.grid.money.journal;

import java.util.Optional;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.internal.tax.BillingDetails;
import org.calx.service.internal.tax.BillingRegister;
import org.calx.service.internal.tax.TaxRate;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxTerms;

/**
 * Decides which rate of VAT a price includes. A deal stores that rate, which fixes its net price. An account's number is 0 where the
 * account is not known.
 */
public record DealRates(Transactions transactions, TaxRules rules, long nowS) {
    /** Returns the rates of the present. */
    public static DealRates of(Grid grid) {
        return new DealRates(grid, grid.taxRules, grid.nowS());
    }

    /** Returns the rate in a provider's listed prices, which a consumer in the venue's country pays now. */
    public TaxRate listed(int providerId) {
        return rent(providerId, 0, nowS).included();
    }

    /**
     * Returns the rate of a new deal: the highest that its buyer is known to pay during it, so that the hold covers every charge. It is at
     * least the listed one, because a buyer that pays no VAT can change its details.
     */
    public TaxRate agreed(int providerId, int buyerId, long fromS, long toS) {
        return new TaxRate(Math.max(listed(providerId).bps(), maxBps(providerId, buyerId, fromS, toS)));
    }

    /** Returns the highest rate that a buyer is known to pay for an interval, in hundredths of a percent. */
    public long maxBps(int providerId, int buyerId, long fromS, long toS) {
        long bps = 0;
        for (long atS = fromS; atS < toS; atS = rules.nextChangeS(atS)) {
            bps = Math.max(bps, rent(providerId, buyerId, atS).bps());
        }
        return bps;
    }

    /** Returns a provider's listed price at the rate of an open lease. */
    public long forLeaseMicros(int providerId, long listedMicros, Lease lease) {
        return lease.atOwnRateMicros(listedMicros, listed(providerId));
    }

    /** Returns what a buyer is charged now for an amount at its lease's prices; the maximum if it may pay a part to itself. */
    public long chargeMicros(Lease lease, long micros) {
        boolean mayPayItself = lease.origin == Lease.Origin.RESALE || lease.seller == lease.accountId;
        if (lease.taxBps == null || micros == 0 || mayPayItself) {
            return lease.withHeldTaxMicros(micros);
        }
        TaxRate charged = rent(lease.seller, lease.accountId, nowS).included();
        return new TaxRate(lease.taxBps).convertMicros(micros, charged);
    }

    /** Returns a lease's net price as evidence of the market. A lease without a stored rate has the venue's rate at its start. */
    public long evidenceMicros(Lease lease, long priceMicros) {
        TaxRate rate = lease.taxBps == null ? rules.flat(lease.startS).included() : TaxRate.ofDeal(lease.taxBps);
        return rate.netMicros(priceMicros);
    }

    /** Returns the tax of rent that is supplied at a time, by the parties' present details. */
    public TaxTerms rent(int providerId, int buyerId, long suppliedS) {
        return rules.rent(details(rules.is(TaxRules.Role.AGENT) ? providerId : 0), details(buyerId), suppliedS);
    }

    /** Returns an account's present details, if they can affect its tax. */
    Optional<BillingDetails> details(int accountId) {
        return accountId == 0 || rules.role().isEmpty()
                ? Optional.empty()
                : transactions.read(() -> new BillingRegister(transactions.sql()).of(accountId));
    }
}
