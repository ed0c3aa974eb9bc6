package org.calx.grid.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.grid.api.Billing.Bill;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.Statements;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Table;
import org.calx.service.store.Transaction;

/** Writes one account's charges of one month as rows of the FinOps Open Cost and Usage Specification 1.2. */
public final class Focus {
    /** The 21 mandatory columns, then the others that apply or that its validator needs. New ones go last, for readers that count columns. */
    public static final List<String> COLUMNS = List.of(
            "BilledCost",
            "EffectiveCost",
            "ListCost",
            "ContractedCost",
            "BillingAccountId",
            "BillingAccountName",
            "BillingCurrency",
            "BillingPeriodStart",
            "BillingPeriodEnd",
            "ChargePeriodStart",
            "ChargePeriodEnd",
            "ChargeCategory",
            "ChargeClass",
            "ChargeDescription",
            "PricingQuantity",
            "PricingUnit",
            "InvoiceIssuerName",
            "ProviderName",
            "PublisherName",
            "ServiceCategory",
            "ServiceName",
            "PricingCategory",
            "RegionId",
            "ResourceId",
            "x_UnitSeconds",
            "ConsumedQuantity",
            "ConsumedUnit",
            "ListUnitPrice",
            "ContractedUnitPrice",
            "SkuId",
            "SkuPriceId",
            "RegionName",
            "ResourceName",
            "ResourceType",
            "SkuMeter",
            "SkuPriceDetails",
            "ChargeFrequency",
            "ServiceSubcategory",
            "InvoiceId",
            "CommitmentDiscountStatus",
            "PricingCurrency",
            "PricingCurrencyEffectiveCost",
            "PricingCurrencyListUnitPrice",
            "PricingCurrencyContractedUnitPrice");

    /** A lease that ends sooner after its bill says nothing about the months to come. */
    private static final Duration MIN_COMMITMENT = Duration.ofDays(7);

    private final Settings settings;
    private final int accountId;
    private final long periodStartS;
    private final long periodEndS;

    Focus(Settings settings, int accountId, long periodStartS, long periodEndS) {
        this.settings = settings;
        this.accountId = accountId;
        this.periodStartS = periodStartS;
        this.periodEndS = periodEndS;
    }

    /**
     * Puts the account's name into a bill's rows, which otherwise call it by its number. Internal: not a supported API.
     *
     * @param lookup is asked only if the bill has rows
     */
    public static Bill named(Bill bill, Supplier<Optional<String>> lookup) {
        if (!bill.rows().isEmpty()) {
            lookup.get().ifPresent(name -> bill.rows().forEach(row -> row.put("BillingAccountName", name)));
        }
        return bill;
    }

    /** With VAT a charge is two rows, its net amount and its tax, whose sum is what was paid. Stored files have no cluster. */
    List<Map<String, String>> rows(Bills.Charge charge, Cluster cluster, Transaction sql) {
        long taxMicros = sql.number("SELECT micros FROM charge_tax WHERE charge = ?", charge.id());
        Map<String, String> net = row(part(charge, charge.kind(), charge.micros() - taxMicros), cluster);
        if (taxMicros == 0) {
            return List.of(net);
        }
        Map<String, String> tax = row(part(charge, Bills.Kind.FEE, taxMicros), cluster);
        long bps = sql.number("SELECT bps FROM charge_tax WHERE charge = ?", charge.id());
        describe(
                tax,
                "Tax",
                "VAT at " + BigDecimal.valueOf(bps, 2).stripTrailingZeros().toPlainString() + " %");
        return List.of(net, tax);
    }

    private static Bills.Charge part(Bills.Charge whole, Bills.Kind kind, long micros) {
        return new Bills.Charge(
                whole.id(),
                whole.leaseId(),
                whole.clusterId(),
                whole.model(),
                whole.tier(),
                kind,
                whole.fromS(),
                whole.toS(),
                whole.unitS(),
                micros);
    }

    Map<String, String> row(Bills.Charge charge, Cluster cluster) {
        Map<String, String> row = new LinkedHashMap<>();
        COLUMNS.forEach(column -> row.put(column, ""));
        COLUMNS.subList(0, 4)
                .forEach(cost -> row.put(cost, Amounts.decimal(charge.micros()).toPlainString()));
        row.put("BillingAccountId", Integer.toString(accountId));
        row.put("BillingAccountName", "Account " + accountId);
        row.put("BillingCurrency", settings.currency().name());
        row.put("PricingCurrency", settings.currency().name());
        row.put("PricingCurrencyEffectiveCost", row.get("EffectiveCost"));
        row.put("BillingPeriodStart", time(periodStartS));
        row.put("BillingPeriodEnd", time(periodEndS));
        row.put("ChargePeriodStart", time(charge.fromS()));
        row.put("ChargePeriodEnd", time(charge.toS()));
        row.put("InvoiceIssuerName", settings.issuer());
        row.put("ProviderName", settings.issuer());
        row.put("PublisherName", cluster == null ? settings.issuer() : cluster.name);
        row.put("ServiceCategory", "Compute");
        row.put("ServiceName", charge.model() + " rental");
        row.put("RegionId", cluster == null ? "" : cluster.region);
        row.put("ResourceId", "lease-" + charge.leaseId());
        row.put("RegionName", row.get("RegionId"));
        row.put("ResourceName", "Lease " + charge.leaseId());
        row.put("ResourceType", "Lease");
        row.put("ServiceSubcategory", "Containers");
        row.put("ChargeFrequency", "One-Time");
        switch (charge.kind()) {
            case USAGE -> usage(row, charge, "Allocated, healthy time");
            case CORRECTION -> {
                usage(row, charge, "Usage lowered by the provider");
                row.put("ChargeClass", charge.fromS() < periodStartS ? "Correction" : "");
            }
            case CREDIT -> describe(row, "Credit", "Credit for lost time");
            case DAMAGES -> describe(row, charge.micros() < 0 ? "Credit" : "Adjustment", "Damages under a contract");
            case FEE ->
                describe(
                        row,
                        "Adjustment",
                        charge.micros() < 0 ? "Refund of the fee" : "Fee for releasing the lease early");
        }
        if (Lease.DISK_MODEL.equals(charge.model())) {
            storage(row, charge);
        }
        return row;
    }

    private static void storage(Map<String, String> row, Bills.Charge charge) {
        row.put("ServiceCategory", "Storage");
        row.put("ServiceSubcategory", "Block Storage");
        row.put("ServiceName", "Instance disk");
        if (!row.get("PricingUnit").isEmpty()) {
            row.put("PricingUnit", "GB-Hours");
            row.put("ConsumedUnit", "GB-Hours");
        }
        if (charge.kind() == Bills.Kind.USAGE) {
            row.put("ChargeDescription", "Time in which the disk was kept");
        }
        if (charge.leaseId() == 0) {
            row.put("ServiceSubcategory", "Object Storage");
            row.put("ServiceName", Statements.STORED_FILES);
            row.put("ResourceId", "storage");
            if (charge.kind() == Bills.Kind.USAGE) {
                row.put("ChargeDescription", "Files above the free quota");
                row.put("SkuId", "files");
                row.put("SkuPriceId", "files");
            }
        }
    }

    private static void usage(Map<String, String> row, Bills.Charge charge, String description) {
        describe(row, "Usage", description);
        row.put(
                "PricingQuantity",
                BigDecimal.valueOf(charge.unitS())
                        .divide(BigDecimal.valueOf(Amounts.HOUR_S), 9, RoundingMode.HALF_EVEN)
                        .stripTrailingZeros()
                        .toPlainString());
        row.put("PricingUnit", Enrolment.CPU.equals(charge.model()) ? "Core-Hours" : "GPU-Hours");
        row.put("PricingCategory", charge.tier() == Tier.SPOT ? "Dynamic" : "Standard");
        row.put("x_UnitSeconds", Long.toString(charge.unitS()));
        row.put("ConsumedQuantity", row.get("PricingQuantity"));
        row.put("ConsumedUnit", row.get("PricingUnit"));
        // The mean, since a charge can span the prices of a lease and of its extension.
        String price = charge.unitS() == 0
                ? "0"
                : Amounts.decimal(charge.micros())
                        .multiply(BigDecimal.valueOf(Amounts.HOUR_S))
                        .divide(BigDecimal.valueOf(charge.unitS()), 6, RoundingMode.HALF_EVEN)
                        .stripTrailingZeros()
                        .toPlainString();
        COLUMNS.stream().filter(column -> column.endsWith("UnitPrice")).forEach(column -> row.put(column, price));
        row.put("SkuId", charge.model() + "-" + charge.tier().name().toLowerCase(Locale.ROOT));
        row.put("SkuMeter", "Allocated time");
        row.put("ChargeFrequency", "Usage-Based");
        row.put("SkuPriceId", row.get("SkuId") + "-lease-" + charge.leaseId());
    }

    private static void describe(Map<String, String> row, String category, String description) {
        row.put("ChargeCategory", category);
        row.put("ChargeDescription", description);
    }

    private static String time(long epochS) {
        return Instant.ofEpochSecond(epochS).toString();
    }

    /** Says how long a contract or a long lease fixes a charge's price, so that nobody hedges those hours. */
    static void noteFixedPrice(
            Table<Lease> leases, Table<FirmContract> contracts, Bills.Charge charge, Map<String, String> row) {
        if (charge.leaseId() == 0) {
            return;
        }
        Lease lease = leases.find(charge.leaseId()).orElseThrow();
        long endS = contracts
                .find(lease.contract())
                .filter(contract -> contract.accountId == lease.accountId && contract.isTendered())
                .map(contract -> contract.floatsFor(lease) || contract.defaulter != null
                        ? 0
                        : contract.months.stream()
                                .filter(month -> month.cancelledBy == null)
                                .mapToLong(month -> month.endS)
                                .max()
                                .orElse(0))
                .orElse(
                        lease.renewal == null && charge.tier() != Tier.SPOT && !Lease.DISK_MODEL.equals(charge.model())
                                ? lease.endS
                                : 0);
        Instant last = Instant.ofEpochSecond(endS - 1);
        if (last.isAfter(Instant.parse(row.get("BillingPeriodEnd")).plus(MIN_COMMITMENT))) {
            row.merge(
                    "ChargeDescription",
                    "; price fixed until " + LocalDate.ofInstant(last, ZoneOffset.UTC),
                    String::concat);
        }
    }
}
