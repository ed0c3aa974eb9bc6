package org.calx.analytics.internal.bill;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        TEXT x_UsageType x_SkuMeterName SkuMeter ChargeDescription x_SkuOrderName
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
        OWNER SubscriptionId SubscriptionGuid ReservationId BenefitId AdditionalInfo Tags
        RESOURCE ResourceId InstanceId"""),
    GOOGLE("""
        START usage_start_time usage_start_date
        END usage_end_time usage_end_date
        TEXT sku.description
        QUANTITY usage.amount_in_pricing_units usage.amount
        UNIT usage.pricing_unit usage.unit
        COST UnroundedCost cost
        CURRENCY currency
        KIND cost_type
        INVOICED invoice.month
        CREDITS credits.amount credits
        STATUS credit_type
        OWNER billing_account_id project.id export_time
        RESOURCE resource.global_name resource.name"""),
    /** Any other provider's invoices, typed into a table. */
    TABLE("""
        START month date
        TEXT model
        QUANTITY gpu_hours
        COST cost
        CURRENCY currency""");

    /** A currency in brackets, as in {@code Cost (EUR)}, and all that is no letter or digit. */
    private static final Pattern IGNORED = Pattern.compile("\\(.*\\)|[^a-z0-9]");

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
        return IGNORED.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
