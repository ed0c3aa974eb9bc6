package org.calx.grid.internal.views;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice;
import org.calx.grid.api.internal.WholePrice.Leaving;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.api.internal.WholePrice.PurchaseKind;
import org.calx.grid.api.internal.WholePrice.Taxation;
import org.calx.grid.market.Leases;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.model.Currency;
import org.calx.service.internal.tax.BillingDetails;
import org.calx.service.internal.tax.BillingRegister;
import org.calx.service.internal.tax.Gross;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxTerms;

/** The one place that says what a purchase costs a buyer in all. It changes nothing, and needs a transaction if the venue has a tax role. */
public record WholePrices(Grid grid, int buyer) {
    private static final long DAY_S = Duration.ofDays(1).toSeconds();

    /** Returns what a purchase costs its buyer in all. */
    public WholePrice of(Purchase purchase) {
        long micros = micros(purchase.total());
        long feeMicros = micros * grid.settings.releaseFeePercent() / 100;
        return switch (purchase.kind()) {
            case HOURLY -> price(purchase, 0, 0);
            case DISK -> price(purchase, micros, 0);
            case LEASE -> price(purchase, 0, feeMicros);
            case CONTRACT -> price(purchase, 0, micros);
            case JOB ->
                price(
                        purchase,
                        0,
                        part(purchase, feeMicros, Leases.jobCommitsFromS(grid, startS(purchase)), Long.MAX_VALUE));
        };
    }

    public Quoted.Quote addTo(Quoted.Quote quoted) {
        return quoted.with(price(
                Purchase.of(PurchaseKind.LEASE, quoted.quote()),
                0,
                micros(quoted.releaseFee().orElse(BigDecimal.ZERO))));
    }

    /** Adds the whole price to an instance's quote. */
    public Quoted.InstanceQuote addTo(Quoted.InstanceQuote quoted) {
        Instancing.InstanceQuote quote = quoted.quote();
        long runS = quote.hours().multiply(BigDecimal.valueOf(Amounts.HOUR_S)).longValue();
        // The allowance leaves out days of the disk that are held already.
        BigDecimal storage = quote.diskPerDay()
                .multiply(BigDecimal.valueOf(Math.ceilDiv(runS, DAY_S) + quote.keepDays()))
                .max(quote.allowance().subtract(quote.budget()));
        return quoted.with(price(
                new Purchase(
                        PurchaseKind.HOURLY,
                        quote.budget().add(storage),
                        Optional.of(quote.provider()),
                        0,
                        grid.nowS() + runS),
                micros(storage),
                0));
    }

    private WholePrice price(Purchase purchase, long storageMicros, long feeMicros) {
        TaxRules rules = grid.taxRules;

        Optional<Integer> providerId = purchase.provider()
                .flatMap(name -> grid.clusters.open().stream()
                        .filter(cluster -> cluster.name.equals(name))
                        .findFirst())
                .map(cluster -> cluster.accountId);
        long micros = micros(purchase.total());
        long taxMicros = 0;
        List<TaxTerms> periods = new ArrayList<>();
        for (long atS = startS(purchase); atS < endS(purchase); atS = rules.nextChangeS(atS)) {
            periods.add(
                    providerId.equals(Optional.of(buyer))
                            ? rules.noSupply(atS)
                            : rules.rent(providerId.flatMap(this::details), details(buyer), atS));
            taxMicros += periods.getLast().taxMicros(new Gross(part(purchase, micros, atS, rules.nextChangeS(atS))));
        }
        List<BigDecimal> percents = periods.stream()
                .filter(terms -> terms.bps() > 0)
                .map(TaxTerms::percent)
                .distinct()
                .toList();
        Taxation taxation =
                switch (periods.getFirst().category()) {
                    case FLAT, STANDARD -> percents.isEmpty() ? Taxation.NONE : Taxation.INCLUDED;
                    case REVERSE_CHARGE -> Taxation.REVERSE_CHARGE;
                    case ABROAD, NO_SUPPLY -> Taxation.NOT_CHARGED;
                    case UNREGISTERED -> providerId.isEmpty() ? Taxation.BY_PROVIDER : Taxation.NOT_CHARGED;
                    case UNKNOWN_RATE -> Taxation.BY_PROVIDER;
                };
        Leaving leaving = feeMicros == 0 ? Leaving.FREE : feeMicros < micros ? Leaving.RELEASE_FEE : Leaving.WHOLE_RENT;
        String text = "Whole price: " + money(micros) + describe(taxation, taxMicros, percents)
                + (storageMicros > 0 && storageMicros < micros
                        ? "\nOf that, " + money(storageMicros) + " is for the disk, which costs until it is deleted."
                        : "")
                + "\n" + describe(leaving, feeMicros);
        return new WholePrice(
                grid.settings.currency().name(),
                Amounts.decimal(micros),
                Amounts.decimal(storageMicros),
                Amounts.decimal(micros - taxMicros),
                Amounts.decimal(taxMicros),
                percents,
                taxation,
                leaving,
                Amounts.decimal(feeMicros),
                text);
    }

    private Optional<BillingDetails> details(int accountId) {
        return grid.taxRules.role().flatMap(_ -> new BillingRegister(grid.sql()).of(accountId));
    }

    private String describe(Taxation taxation, long taxMicros, List<BigDecimal> percents) {
        return switch (taxation) {
            case NONE -> ".";
            case INCLUDED ->
                ", including " + money(taxMicros) + " of VAT at "
                        + percents.stream()
                                .map(percent -> percent.toPlainString() + " %")
                                .collect(Collectors.joining(", then "))
                        + ".";
            case REVERSE_CHARGE -> ". No VAT is charged: you account for it by reverse charge.";
            case NOT_CHARGED -> ". No VAT is charged.";
            case BY_PROVIDER -> ", including any VAT of the provider.";
        };
    }

    private String describe(Leaving leaving, long feeMicros) {
        return switch (leaving) {
            case FREE -> "Leaving early costs no fee.";
            case RELEASE_FEE ->
                "Giving up these hours costs a release fee of " + money(feeMicros)
                        + ", or the fall of their price if that is more.";
            case WHOLE_RENT -> "These hours cannot be given back: you owe their rent even if you do not use them.";
        };
    }

    private String money(long micros) {
        return Amounts.decimal(micros).setScale(2, RoundingMode.HALF_UP) + " " + grid.settings.currency();
    }

    /** The share of an amount that falls into an interval, if it is spread evenly over the purchase. */
    private long part(Purchase purchase, long micros, long fromS, long toS) {
        long partS = Math.max(0, Math.min(toS, endS(purchase)) - fromS);
        return BigDecimal.valueOf(micros)
                .multiply(BigDecimal.valueOf(partS))
                .divide(BigDecimal.valueOf(endS(purchase) - startS(purchase)), 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    private long startS(Purchase purchase) {
        return purchase.startS() == 0 ? grid.nowS() : Math.min(purchase.startS(), Long.MAX_VALUE - 1);
    }

    private long endS(Purchase purchase) {
        return Math.max(purchase.endS(), startS(purchase) + 1);
    }

    private static long micros(BigDecimal amount) {
        return amount.multiply(BigDecimal.valueOf(Currency.MICROS))
                .setScale(0, RoundingMode.CEILING)
                .longValueExact();
    }
}
