package org.calx.analytics.internal.bill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.calx.analytics.internal.bill.HedgePlan.ModelHedge;
import org.calx.analytics.internal.bill.HedgePlan.PlannedOrder;
import org.calx.index.input.InputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bills are made up, in the clouds' formats. */
class BillTest {
    private static final String FOCUS = """
        BilledCost,BillingCurrency,ChargeCategory,ChargeDescription,ChargePeriodEnd,ChargePeriodStart,ConsumedQuantity,ConsumedUnit
        40949.76,USD,Usage,$55.04 per On Demand Linux p5.48xlarge Instance Hour,2026-11-01T00:00:00Z,2026-10-01T00:00:00Z,744,Hours
        900,USD,Tax,Tax for p5.48xlarge,2026-11-01T00:00:00Z,2026-10-01T00:00:00Z,NULL,NULL
        7,USD,Usage,$0.096 per On Demand Linux m5.large Instance Hour,2026-11-01T00:00:00Z,2026-10-01T00:00:00Z,744,Hours
        """;

    @TempDir
    private Path folder;

    private CloudBill read(String text) throws IOException {
        return BillReader.read(Files.writeString(folder.resolve("bill.csv"), text));
    }

    static List<String> rows(CloudBill bill) {
        return bill.usage().stream()
                .map(row -> row.key() + " " + plain(row.hours()) + " " + plain(row.cost()))
                .toList();
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static HedgePlan plan(CloudBill bill, Map<YearMonth, Double> index) {
        var futures = new Planner.Futures("H100", "H100", "USD", 730, index, _ -> Optional.empty());
        return new Planner(List.of(futures), YearMonth.of(2026, 11), 1, 100).plan(bill, BillAnswers.NONE);
    }

    @Test
    void aGzippedFocusBillGivesHoursPriceAndOrders() throws IOException {
        Path file = folder.resolve("bill.csv.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(FOCUS.getBytes(StandardCharsets.UTF_8));
        }
        CloudBill bill = BillReader.read(file);
        assertThat(rows(bill)).containsExactly("H100 USD 2026-10 5952 40949.76");
        HedgePlan plan = plan(bill, Map.of());
        assertThat(plan.hedges().getFirst().price()).isEqualByComparingTo("6.88");
        assertThat(plan.orders()).containsExactly(new PlannedOrder("H100", "2026-11", Optional.empty(), 8 * 720, 8));
    }

    @Test
    void awsCommitmentsAreAmortisedAndNoHourCountsTwice() throws IOException {
        CloudBill bill = read("""
            lineItem/UsageStartDate,lineItem/LineItemType,lineItem/UsageType,lineItem/UsageAmount,lineItem/UnblendedCost,\
            lineItem/CurrencyCode,reservation/EffectiveCost,savingsPlan/SavingsPlanEffectiveCost,reservation/UnusedRecurringFee
            2026-10-01T00:00:00Z,Usage,BoxUsage:p5.48xlarge,1,55,USD,,,
            2026-10-01T00:00:00Z,Usage,EBSOptimized:p5.48xlarge,1,0,USD,,,
            2026-10-01T00:00:00Z,Usage,USE2-Reservation:p5.48xlarge,1,0,USD,,,
            2026-10-02T00:00:00Z,DiscountedUsage,BoxUsage:p5.48xlarge,1,0,USD,30,,
            2026-10-01T00:00:00Z,RIFee,HeavyUsage:p5.48xlarge,2,60,USD,,,30
            2026-10-03T00:00:00Z,SavingsPlanCoveredUsage,BoxUsage:p5.48xlarge,1,55,USD,,40,
            2026-10-03T00:00:00Z,SavingsPlanNegation,BoxUsage:p5.48xlarge,1,-55,USD,,,
            2026-10-03T00:00:00Z,EdpDiscount,BoxUsage:p5.48xlarge,1,-5,USD,,,
            2026-10-03T00:00:00Z,Fee,CapacityBlockFee:p5.48xlarge,1,996.67,USD,,,
            2026-10-03T00:00:00Z,Usage,BoxUsage:p9.48xlarge,1,99,USD,,,
            """);
        assertThat(rows(bill)).containsExactly("H100 USD 2026-10 24 150");
        assertThat(String.join("\n", bill.notes()))
                .contains("996.67 USD for Capacity Blocks", "99.00 USD for p9.48xlarge");
    }

    @Test
    void azureWritesTheMonthFirstAndItsQuantityInHours() throws IOException {
        assertThat(rows(read("""
            Date,MeterCategory,MeterName,UnitOfMeasure,Quantity,CostInBillingCurrency,BillingCurrencyCode,ChargeType
            9/2/2026,Virtual Machines,ND96isr H100 v5,1 Hour,24,2359.68,EUR,Usage
            9/3/2026,Virtual Machines,ND96isrH100v5 Spot,10 Hours,1,18.17,EUR,Usage
            9/3/2026,Virtual Machines,NC24ads_A100_v4,1 Hour,2,7.34,EUR,Usage
            9/3/2026,Virtual Machines,D2s v3,1 Hour,2,1,EUR,Usage
            """))).containsExactly("A100PCIE EUR 2026-09 2 7.34", "H100 EUR 2026-09 200 2377.85");
    }

    @Test
    void googlesCreditsAndCommitmentsChangeOnlyTheCost() throws IOException {
        assertThat(rows(read("""
            SKU description,Credit type,Usage start date,Usage end date,Usage amount,Usage unit,Unrounded Cost (€)
            Nvidia H100 80GB GPU running in Americas,,2026-10-01,2026-10-31,"1,000.5",hour,9800.25
            Nvidia H100 80GB GPU running in Americas,COMMITTED_USAGE_DISCOUNT,2026-10-01,2026-10-31,744,hour,-7000
            Commitment v1: Nvidia H100 80GB GPU running in Americas for 3 Years,,2026-10-01,2026-10-31,744,hour,3200
            Nvidia Tesla A100 GPU running in Americas,,2026-10-01,2026-10-31,10,hour,29.3
            """))).containsExactly("A100SXM40 EUR 2026-10 10 29.3", "H100 EUR 2026-10 1000.5 6000.25");
    }

    @Test
    void aCorrectionOfAnEarlierMonthCountsInItsInvoicesMonth() throws IOException {
        CloudBill focus = read("""
            BilledCost,ChargeClass,ChargeDescription,BillingPeriodStart,ChargePeriodStart,ChargePeriodEnd,ConsumedQuantity
            40000,,p5.48xlarge,2026-10-01T00:00:00Z,2026-10-01T00:00:00Z,2026-11-01T00:00:00Z,744
            -55,Correction,p5.48xlarge,2026-10-01T00:00:00Z,2026-08-03T00:00:00Z,2026-08-04T00:00:00Z,NULL
            """);
        assertThat(rows(focus)).containsExactly("H100 USD 2026-10 5952 39945");
        assertThat(plan(focus, Map.of()).hedges().getFirst().gpus()).isEqualByComparingTo("8");
        assertThat(rows(read("""
            bill_billing_period_start_date,line_item_usage_start_date,line_item_line_item_type,line_item_usage_type,\
            line_item_usage_amount,line_item_unblended_cost
            2026-10-01T00:00:00Z,2026-10-02T00:00:00Z,Usage,BoxUsage:p5.48xlarge,2,110
            2026-10-01T00:00:00Z,2026-09-02T00:00:00Z,Refund,BoxUsage:p5.48xlarge,0,-10
            """))).containsExactly("H100 USD 2026-10 16 100");
    }

    @Test
    void googlesUsageBeyondTheCalendarMonthStaysInItsInvoice() throws IOException {
        CloudBill export = read("""
            invoice.month,sku.description,usage_start_time,usage.amount_in_pricing_units,cost
            202610,Nvidia H100 80GB GPU running in Americas,2026-09-30 22:00:00 UTC,8,80
            202610,Nvidia H100 80GB GPU running in Americas,2026-10-12 07:00:00 UTC,5888,900
            202610,Nvidia H100 80GB GPU running in Americas,2026-11-01 00:00:00 UTC,56,20
            """);
        assertThat(rows(export)).containsExactly("H100 USD 2026-10 5952 1000");
        assertThat(plan(export, Map.of()).hedges().getFirst().gpus()).isEqualByComparingTo("8");
        assertThat(rows(read("""
            SKU description,Usage start date,Usage end date,Usage amount,Cost
            Nvidia H100 80GB GPU running in Americas,2026-09-30,2026-10-31,744,7000
            Nvidia H100 80GB GPU running in Sydney,2026-10-01,2026-11-01,744,8000
            """))).containsExactly("H100 USD 2026-10 1488 15000");
    }

    @Test
    void feesOnAnInstanceAddNoHoursAndUnknownGpusAreNoted() throws IOException {
        CloudBill bill = read("""
            lineItem/UsageStartDate,lineItem/LineItemType,lineItem/UsageType,lineItem/LineItemDescription,\
            lineItem/UsageAmount,lineItem/UnblendedCost
            2026-10-01T00:00:00Z,Usage,BoxUsage:p5.48xlarge,On Demand Linux p5.48xlarge Instance Hour,1,55
            2026-10-01T00:00:00Z,Usage,BoxUsage:p5.48xlarge,$14 per hour for EMR p5.48xlarge,1,14
            2026-10-01T00:00:00Z,Usage,USE1-EKS-Auto:p5.48xlarge-management-hours,EKS Auto Mode,1,6
            2026-10-01T00:00:00Z,Usage,,AWS Marketplace hourly software usage|us-east-1|p5.48xlarge,1,5
            2026-10-01T00:00:00Z,Usage,HostUsage:p3,On Demand P3 Dedicated Host Hour,1,26.93
            2026-10-01T00:00:00Z,Usage,USE1-EKS-EC2-GPU-Hours,,1,
            """);
        assertThat(rows(bill)).containsExactly("H100 USD 2026-10 8 80");
        assertThat(bill.notes()).contains("Left out: 26.93 USD for other machines, whose GPUs are unknown.");
    }

    @Test
    void aCopyOfAPartIsRejectedAndAnotherPartWithTheSameSumsIsAdded() throws IOException {
        Path part = Files.writeString(folder.resolve("part.csv"), FOCUS);
        Path copy = Files.copy(part, folder.resolve("part (1).csv"));
        assertThatThrownBy(() -> BillReader.read(List.of(part, copy))).hasMessageContaining("would count twice");
        Path other = Files.writeString(folder.resolve("other.csv"), FOCUS.replace("m5.large", "m6.large"));
        assertThat(rows(BillReader.read(List.of(part, other)))).containsExactly("H100 USD 2026-10 11904 81899.52");
    }

    @Test
    void eachCloudsParquetIsRead() throws Exception {
        for (String name : List.of("focus.parquet", "cur2.parquet", "azure.parquet", "google.parquet")) {
            assertThat(rows(BillReader.read(
                            Path.of(BillTest.class.getResource(name).toURI()))))
                    .containsExactly("H100 USD 2026-10 24 120");
        }
    }

    @Test
    void theRatioIsTheSlopeOfOwnPriceChangesOnTheIndex() throws IOException {
        // The index changes by +1, -1, +1, -1, 0, 0, and the price by twice that, and then by +0.1 and -0.1.
        double[] levels = {2, 3, 2, 3, 2, 2, 2};
        int[] costs = {5_000, 7_000, 5_000, 7_000, 5_000, 5_100, 5_000};
        StringBuilder table = new StringBuilder("month,model,GPU-hours,cost\n");
        Map<YearMonth, Double> index = new TreeMap<>();
        for (int at = 0; at < levels.length; at++) {
            YearMonth month = YearMonth.of(2026, 4 + at);
            index.put(month, levels[at]);
            table.append(month).append(",H100-NVL,1000,").append(costs[at]).append('\n');
        }
        ModelHedge hedge = plan(read(table.toString()), index).hedges().getFirst();
        assertThat(hedge.ratio()).isEqualByComparingTo("2");
        assertThat(hedge.explained().orElseThrow()).as("16 / 16.02").isEqualByComparingTo("0.9988");
        assertThat(hedge.basisRisk().orElseThrow())
                .as("sqrt(0.02 / 4) on 3,000 / 92 * 30 hours")
                .isEqualByComparingTo("69.17");
    }

    @Test
    void faultsNameTheirCause() {
        assertThatThrownBy(() -> read(FOCUS.replace("40949.76", "#REF!")))
                .hasMessageContaining("row 1")
                .hasMessageContaining("BilledCost");
        assertThatThrownBy(() -> read("month,GPUs,GPU-hours,cost\n2026-10,64,47616,120000\n"))
                .hasMessageContaining("lacks the column model");
    }

    @Test
    void aBillThatASpreadsheetHasSavedAgainKeepsItsMonthsAndHours() throws IOException {
        String local = FOCUS.replace("2026-10-01T00:00:00Z", "2026-09-30T20:00:00-04:00")
                .replace("40949.76", "40 949.76");
        assertThat(rows(read(local))).containsExactly("H100 USD 2026-10 5952 40949.76");

        String azure = "Date,MeterCategory,MeterName,Quantity,Cost\n"
                + "02/09/2026,Virtual Machines,ND96isr H100 v5,1,90\n03/09/2026,Virtual Machines,ND96isr H100 v5,1,90\n";
        assertThatThrownBy(() -> read(azure)).hasMessageContaining("write days as");
        assertThat(rows(read(azure.replace("03/09", "13/09").replace(' ', (char) 0xa0))))
                .containsExactly("H100 USD 2026-09 16 180");
        assertThatThrownBy(() -> read(azure + "Total,,,2,180\n")).hasMessageContaining("line 4): 'Total'");
    }

    @Test
    void aReportWithoutItsRowsTypesIsRejected() {
        assertThatThrownBy(() -> read("""
            lineItem/UsageStartDate,lineItem/UsageType,lineItem/UsageAmount,lineItem/UnblendedCost
            2026-10-03T00:00:00Z,BoxUsage:p5.48xlarge,1,-55
            """)).hasMessageContaining("lineItem/LineItemType");
    }

    @Test
    void aDamagedParquetPageIsNamed() throws Exception {
        byte[] bytes = Files.readAllBytes(
                Path.of(BillTest.class.getResource("focus.parquet").toURI()));
        Arrays.fill(bytes, "PAR1".length(), 200, (byte) -1);
        Path file = Files.write(folder.resolve("bill.parquet"), bytes);
        assertThatThrownBy(() -> BillReader.read(file))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("bill.parquet");
    }

    @Test
    void aDamagedBillIsReadOrRejected() throws IOException {
        long seed = 20_261_001;
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            char[] text = FOCUS.toCharArray();
            text[random.nextInt(text.length)] = "09e-.,\n\"".charAt(random.nextInt(8));
            try {
                assertThat(plan(read(new String(text)), Map.of()).notes())
                        .as("seed %d", seed)
                        .isNotEmpty();
            } catch (InputException e) {
                assertThat(e).as("seed %d", seed).hasMessageContaining("bill.csv");
            }
        }
    }
}
