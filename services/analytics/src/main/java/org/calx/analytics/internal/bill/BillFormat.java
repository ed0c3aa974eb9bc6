package org.calx.analytics.internal.bill;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The columns of each kind of export, in order of preference. Names are compared by their letters and digits, so that the legacy CUR's
 * {@code lineItem/UsageType} is also CUR 2.0's {@code line_item_usage_type}.
 */
enum BillFormat {
    FOCUS("""
        START ChargePeriodStart
        END ChargePeriodEnd
        TEXT x_UsageType x_SkuMeterName SkuMeter ChargeDescription x_SkuOrderName ServiceName SkuId
        PAYER BillingAccountId ProviderName ServiceProviderName
        PRICING PricingCategory
        COMMITMENT CommitmentDiscountId CommitmentDiscountStatus CommitmentDiscountType
        QUANTITY ConsumedQuantity UsageQuantity PricingQuantity
        UNIT ConsumedUnit UsageUnit PricingUnit
        COST EffectiveCost BilledCost
        CURRENCY BillingCurrency
        KIND ChargeCategory ChargeType
        STATUS CommitmentDiscountStatus CapacityReservationStatus
        CLASS ChargeClass
        INVOICED BillingPeriodStart
        SERVICE x_SkuMeterCategory
        OWNER SubAccountId RegionId CommitmentDiscountId x_Operation x_SkuDetails x_ExportTime Tags
        RESOURCE ResourceId"""),
    AWS("""
        START lineItem/UsageStartDate
        END lineItem/UsageEndDate
        TEXT lineItem/UsageType lineItem/LineItemDescription
        QUANTITY lineItem/UsageAmount
        UNIT pricing/unit
        COST lineItem/NetUnblendedCost lineItem/UnblendedCost
        CURRENCY lineItem/CurrencyCode
        KIND lineItem/LineItemType
        INVOICED bill/BillingPeriodStartDate
        OWNER lineItem/UsageAccountId lineItem/AvailabilityZone lineItem/Operation reservation/ReservationARN savingsPlan/SavingsPlanARN
        RESOURCE lineItem/ResourceId
        LINE identity/LineItemId
        PAYER bill/PayerAccountId
        COMMITTED_UNTIL savingsPlan/EndTime reservation/EndTime
        NET_COST lineItem/NetUnblendedCost
        RESERVED_COST reservation/NetEffectiveCost reservation/EffectiveCost
        SAVINGS_COST savingsPlan/NetSavingsPlanEffectiveCost savingsPlan/SavingsPlanEffectiveCost
        UNUSED_FEE reservation/NetUnusedRecurringFee reservation/UnusedRecurringFee
        UNUSED_UPFRONT reservation/NetUnusedAmortizedUpfrontFeeForBillingPeriod reservation/UnusedAmortizedUpfrontFeeForBillingPeriod"""),
    AZURE("""
        START Date UsageDate UsageDateTime
        TEXT MeterName ProductName Product ProductOrderName
        QUANTITY Quantity ConsumedQuantity UsageQuantity
        UNIT UnitOfMeasure
        COST CostInBillingCurrency Cost PreTaxCost ExtendedCost
        CURRENCY BillingCurrencyCode BillingCurrency Currency
        KIND ChargeType
        SERVICE MeterCategory
        PAYER BillingAccountId
        PRICING PricingModel
        COMMITMENT ReservationId ReservationName BenefitId BenefitName
        OWNER SubscriptionId SubscriptionGuid ReservationId BenefitId AdditionalInfo Tags
        RESOURCE ResourceId InstanceId"""),
    GOOGLE("""
        START usage_start_time usage_start_date date month
        END usage_end_time usage_end_date
        TEXT sku.description
        QUANTITY usage.amount_in_pricing_units usage.amount
        UNIT usage.pricing_unit usage.unit
        COST UnroundedSubtotal UnroundedCost cost
        CURRENCY currency
        KIND cost_type
        INVOICED invoice.month
        CREDITS credits.amount credits
        STATUS credit_type
        PAYER billing_account_id
        OWNER billing_account_id project.id export_time
        RESOURCE resource.global_name resource.name"""),
    /** Any other provider's invoices, typed into a table. */
    TABLE("""
        START month 月份 账期 账单月份 Monat date day 日期 Datum
        TEXT model gpu_model gpu_type gpu 型号 卡型 GPU型号 Modell
        QUANTITY gpu_hours 卡时 卡时数 GPU小时 GPU-Stunden
        COST cost amount 金额 费用 应付金额 Kosten Betrag
        COMMITTED_UNTIL committed_until 承诺到期日
        CURRENCY currency 币种 货币 Währung""");

    /** A currency in brackets, as in {@code Cost (EUR)}, and all that is no letter or digit. */
    private static final Pattern IGNORED = Pattern.compile("[(（].*[)）]|[^\\p{L}0-9]");

    /** Azure's translated headers end with the English name in brackets. */
    private static final Pattern ENGLISH = Pattern.compile(".*[(（]([A-Za-z]{4,})[)）]");

    /** What a column says. */
    enum Role {
        START,
        END,
        TEXT,
        QUANTITY,
        UNIT,
        COST,
        CURRENCY,
        KIND,
        STATUS,
        CLASS,
        INVOICED,
        SERVICE,
        /** Who used it and how, which distinguishes equal charges. */
        OWNER,
        RESOURCE,
        /** The row's own number. */
        LINE,
        CREDITS,
        PAYER,
        PRICING,
        /** Has a value if a reservation or savings plan covers the charge. */
        COMMITMENT,
        COMMITTED_UNTIL,
        NET_COST,
        RESERVED_COST,
        SAVINGS_COST,
        UNUSED_FEE,
        UNUSED_UPFRONT
    }

    private static final List<Role> REQUIRED = List.of(Role.START, Role.TEXT, Role.QUANTITY, Role.COST);

    private final Map<Role, List<String>> names = new EnumMap<>(Role.class);

    BillFormat(String table) {
        table.lines()
                .map(line -> List.of(line.split(" ")))
                .forEach(words -> names.put(Role.valueOf(words.getFirst()), words.subList(1, words.size())));
    }

    static boolean isNeeded(String column) {
        String key = key(column);
        return Arrays.stream(values())
                .flatMap(format -> format.names.values().stream())
                .flatMap(List::stream)
                .anyMatch(name -> key(name).equals(key));
    }

    /**
     * The format that has this header.
     *
     * @throws IllegalArgumentException naming the columns that the nearest format lacks
     */
    static BillFormat of(List<String> header) {
        BillFormat nearest = FOCUS;
        for (BillFormat format : values()) {
            nearest = format.missing(header).size() < nearest.missing(header).size() ? format : nearest;
        }
        List<String> missing = nearest.missing(header);
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(
                    "is no FOCUS, AWS, Azure or Google billing export, and no table of month, model,"
                            + " gpu_hours and cost; as " + nearest + " it lacks the column "
                            + String.join(", ", missing));
        }
        return nearest;
    }

    private List<String> missing(List<String> header) {
        // Without its type, a savings plan's negation would count as hours.
        return Stream.concat(REQUIRED.stream(), this == AWS ? Stream.of(Role.KIND) : Stream.empty())
                .filter(role -> places(role, header).length == 0)
                .map(role -> names.get(role).getFirst())
                .toList();
    }

    /** The header's columns that have a role, best first. */
    int[] places(Role role, List<String> header) {
        List<String> keys = header.stream().map(BillFormat::key).toList();
        return names.getOrDefault(role, List.of()).stream()
                .mapToInt(name -> keys.indexOf(key(name)))
                .filter(place -> place >= 0)
                .toArray();
    }

    /** The column with the unit of a column of quantities, or -1. FOCUS and Google have several of each, which must not be mixed. */
    int unitPlace(String quantityColumn, List<String> header) {
        List<String> units = names.getOrDefault(Role.UNIT, List.of());
        int pair =
                names.get(Role.QUANTITY).stream().map(BillFormat::key).toList().indexOf(key(quantityColumn));
        return units.isEmpty()
                ? -1
                : header.stream().map(BillFormat::key).toList().indexOf(key(units.get(units.size() == 1 ? 0 : pair)));
    }

    private static String key(String name) {
        Matcher english = ENGLISH.matcher(name);
        if (english.matches()
                && AZURE.names.values().stream().flatMap(List::stream).anyMatch(english.group(1)::equalsIgnoreCase)) {
            return key(english.group(1));
        }
        return IGNORED.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
