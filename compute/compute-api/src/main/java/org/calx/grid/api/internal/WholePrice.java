package org.calx.grid.api.internal;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Hedging;
import org.calx.grid.api.Renewing;
import org.calx.grid.api.Renting;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.service.method.Field;

/** All that a purchase can cost its buyer. */
public record WholePrice(
        @Field("Of all amounts.") String currency,

        @Field(
                "The most that machines and storage cost together, with VAT. A contract at the index is valued at today's curve.")
        BigDecimal total,

        @Field("The part of the total that is for a disk, with the days for which it is kept after a stop.")
        BigDecimal storage,

        @Field("The total without VAT.") BigDecimal net,
        @Field("The VAT in the total.") BigDecimal tax,

        @Field("Its rates in percent, in the order in which they apply.")
        List<BigDecimal> taxPercents,

        @Field("How the caller is taxed, by its billing details.")
        Taxation taxation,

        @Field("What leaving early costs.") Leaving leaving,

        @Field("That cost for all hours, with VAT. It falls as hours pass, and is paid out of the total.")
        BigDecimal leavingFee,

        @Field("All of this in English, a sentence on each line.")
        String text) {

    /** For the reference pages. */
    public static final WholePrice EXAMPLE = new WholePrice(
            "EUR",
            new BigDecimal("119.00"),
            BigDecimal.ZERO,
            new BigDecimal("100.00"),
            new BigDecimal("19.00"),
            List.of(new BigDecimal("19")),
            Taxation.INCLUDED,
            Leaving.RELEASE_FEE,
            new BigDecimal("23.80"),
            "Whole price: ...");

    /** How a buyer is taxed. */
    public enum Taxation {
        /** The venue states no tax. */
        NONE,
        INCLUDED,
        REVERSE_CHARGE,
        NOT_CHARGED,
        /** The venue is an agent, and does not know the seller or its rate. */
        BY_PROVIDER
    }

    /** What leaving early costs. */
    public enum Leaving {
        FREE,
        RELEASE_FEE,
        WHOLE_RENT
    }

    /** What is bought, as far as it decides the cost of leaving. */
    public enum PurchaseKind {
        /** Spot hours, or a workload that renews as it runs. */
        HOURLY,
        JOB,
        LEASE,
        /** A tendered contract, whose hours cannot be released. */
        CONTRACT,
        DISK
    }

    /** An amount that the caller names itself, such as a bid or a budget. */
    public record Purchase(
            @Field("What is bought. Spot hours and renewing workloads are `hourly`, and an auction's hours a `lease`.")
            PurchaseKind kind,

            @Field(value = "The amount, with VAT.", min = 0, max = 1_000_000_000)
            BigDecimal total,

            @Field(value = "The cluster's name, if it is known.", max = 100)
            Optional<String> provider,

            @Field(value = "The start; 0 for now.", unit = "seconds", min = 0, byDefault = "0")
            long startS,

            @Field(value = "The end; 0 if it is open.", unit = "seconds", min = 0, byDefault = "0")
            long endS) {
        /** The hours of a quote. */
        public static Purchase of(PurchaseKind kind, Renting.Quote quote) {
            return new Purchase(kind, quote.total(), Optional.of(quote.provider()), quote.startS(), quote.endS());
        }

        /** A job that ends with its hours. */
        public static Purchase ofJob(Renting.Demand demand, Renting.Quote quote) {
            return of(demand.tier() == Tier.SPOT ? PurchaseKind.HOURLY : PurchaseKind.JOB, quote);
        }

        /** A job that renews up to a budget. */
        public static Purchase of(Renting.Quote first, Renewing.RenewalTerms terms) {
            return new Purchase(
                    PurchaseKind.HOURLY,
                    terms.budget(),
                    Optional.of(first.provider()),
                    first.startS(),
                    first.startS()
                            + terms.hours().longValue() * Duration.ofHours(1).toSeconds());
        }

        /** All jobs of a batch; empty on a lease. */
        public static Optional<Purchase> of(Batching.BatchPlan batch) {
            Optional<Renting.Quote> quote = batch.plan().quote();
            Purchase one = quote.filter(_ -> batch.budget().isEmpty())
                    .map(found -> ofJob(batch.plan().demand().orElseThrow(), found))
                    .orElse(open(BigDecimal.ZERO, quote));
            return batch.budget()
                    .or(batch::maxTotal)
                    .map(each -> new Purchase(
                            one.kind,
                            each.multiply(BigDecimal.valueOf(batch.jobs())),
                            one.provider,
                            one.startS,
                            one.endS));
        }

        /** A service, up to its budget. */
        public static Purchase of(Serving.ServicePlan plan) {
            return open(plan.budget(), plan.replica().plan().quote());
        }

        /** The lease of a conversion; empty for its provider. */
        public static Optional<Purchase> of(Hedging.ConversionSum sum) {
            return Optional.of(new Purchase(
                            PurchaseKind.LEASE, sum.rent(), Optional.of(sum.provider()), sum.startS(), sum.endS()))
                    .filter(_ -> sum.side() == OrderSide.BUY);
        }

        private static Purchase open(BigDecimal budget, Optional<Renting.Quote> quote) {
            return new Purchase(PurchaseKind.HOURLY, budget, quote.map(Renting.Quote::provider), 0, 0);
        }
    }
}
