package org.calx.analytics.internal.bill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Made-up bills, each for a rule of FOCUS 1.2 or of a cloud's description of its export. */
class BillSpecificationTest {
    private static final String CUR = "lineItem/UsageStartDate,lineItem/LineItemType,lineItem/UsageType,"
            + "lineItem/UsageAmount,lineItem/UnblendedCost,lineItem/ResourceId\n";

    @TempDir
    private Path folder;

    private Path write(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "bill", ".csv"), text);
    }

    private CloudBill read(String text) throws IOException {
        return BillReader.read(write(text));
    }

    /** FOCUS, Unit Format: a unit may have a quantity, and may be a count times a time. The instance has 8 GPUs. */
    @ParameterizedTest
    @CsvSource({"Hours, 2, 16", "100 Hours, 0.02, 16", "Days, 2, 384", "Minutes, 30, 4", "GPU-Hours, 16, 16"})
    void focusUnits(String unit, String quantity, String gpuHours) throws IOException {
        assertThat(BillTest.rows(read("EffectiveCost,ChargeDescription,ChargePeriodStart,PricingQuantity,PricingUnit\n"
                        + "110,p5.48xlarge,2026-10-01T00:00:00Z," + quantity + "," + unit)))
                .containsExactly("H100 USD 2026-10 " + gpuHours + " 110");
    }

    @Test
    void focusRowsWithoutUsedHours() throws IOException {
        CloudBill bill = read("""
            EffectiveCost,ChargeCategory,ChargeClass,ChargeDescription,ChargePeriodStart,ConsumedQuantity,ConsumedUnit,\
            PricingQuantity,PricingUnit,CommitmentDiscountStatus,CapacityReservationStatus
            40,Usage,,p5.48xlarge,2026-10-01T00:00:00Z,1,Hours,1,Hours,Used,Used
            40,Usage,,p5.48xlarge,2026-10-01T01:00:00Z,1,Hours,1,Hours,Used,Unused
            40,Usage,,p5.48xlarge,2026-10-01T02:00:00Z,,,1,Hours,Unused,
            -3,Usage,Correction,p5.48xlarge,2026-10-01T03:00:00Z,,,1,Hours,,
            0,Purchase,,p5.48xlarge,2026-10-01T00:00:00Z,,,744,Hours,,
            7,Usage,,p5.48xlarge,2026-10-01T00:00:00Z,2048,GiB-Hours,2048,GiB-Hours,,
            """);
        assertThat(BillTest.rows(bill)).containsExactly("H100 USD 2026-10 8 117");
        assertThat(bill.notes()).contains("Left out: 7.00 USD for H100 in units that are no time.");
    }

    /** AWS, LineItemDescription: for a size-flexible reservation it names the reservation's size. */
    @Test
    void theUsageTypeHasTheSizeThatRan() throws IOException {
        assertThat(BillTest.rows(read("""
            EffectiveCost,ChargeDescription,x_UsageType,ChargePeriodStart,ConsumedQuantity
            1,g5.48xlarge reserved instance applied,BoxUsage:g5.xlarge,2026-10-01T00:00:00Z,1
            """))).containsExactly("A10G USD 2026-10 1 1");
    }

    @Test
    void theRefundOfACapacityBlockStaysWithItsFee() throws IOException {
        CloudBill bill = read(CUR + """
            2026-10-01T00:00:00Z,Usage,USE2-SpotUsage:p5.48xlarge,1,20,i-1
            2026-10-01T00:00:00Z,Credit,USE2-SpotUsage:p5.48xlarge,0,-2,
            2026-10-01T00:00:00Z,Tax,USE2-SpotUsage:p5.48xlarge,1,4,
            2026-10-02T00:00:00Z,Fee,USE2-CapacityBlockFee:p5.48xlarge,1,3000,cr-1
            2026-10-03T00:00:00Z,Refund,USE2-CapacityBlockFee:p5.48xlarge,0,-1000,
            """);
        assertThat(BillTest.rows(bill)).containsExactly("H100 USD 2026-10 8 18");
        assertThat(bill.notes())
                .contains("Left out: 2000.00 USD for Capacity Blocks of H100, which AWS does not amortise.");
    }

    /** Azure, cost details: purchases and unused reservations may have no meter, and the order names the size. */
    @Test
    void azureReservations() throws IOException {
        String order = "\"Reserved VM Instance, Standard_ND96isr_H100_v5, US East, 1 Year\"";
        CloudBill bill = read("""
            date,meterCategory,meterName,productOrderName,quantity,unitOfMeasure,costInBillingCurrency,billingCurrency,chargeType
            10/13/2026,Virtual Machines,ND96isrH100v5,ORDER,20,10 Hours,1200,EUR,Usage
            10/13/2026,,,ORDER,4,1 Hour,240,EUR,UnusedReservation
            10/14/2026,Virtual Machines,ND96isrH100v5,ORDER,1,1 Hour,-90000,EUR,Refund
            10/31/2026,RoundingAdjustment,,,0,,-0.002,EUR,RoundingAdjustment
            """.replace("ORDER", order));
        assertThat(BillTest.rows(bill)).containsExactly("H100 EUR 2026-10 160 1440");
        assertThat(bill.notes()).anyMatch(note -> note.contains("-90000.00 EUR prepaid"));
    }

    @Test
    void googlesCoresAndMemoryJoinTheirGpus() throws IOException {
        CloudBill bill = read("""
            sku.description,usage_start_time,usage.amount,usage.unit,usage.pricing_unit,cost,credits
            Nvidia H100 80GB GPU running in Americas,TIME,28800,seconds,hour,78,"[{""amount"":-5},{""amount"":""-3""}]"
            A3 Instance Core running in Americas,TIME,748800,seconds,hour,5,[]
            A3 Instance Ram running in Americas,TIME,7236161900544000,byte-seconds,gibibyte hour,4,[]
            H200 141GB GPU running in Americas,TIME,3600,seconds,hour,9,[]
            A3Ultra Instance Core running in Americas,TIME,100800,seconds,hour,1,[]
            RTX 6000 96GB running in Oregon,TIME,3600,seconds,hour,1,[]
            G4 Instance Ram running in Oregon,TIME,695784701952000,byte-seconds,gibibyte hour,2,[]
            Nvidia Tesla A100 GPU running in Americas,TIME,3600,seconds,hour,3,[]
            A2 Instance Core running in Americas,TIME,43200,seconds,hour,0.4,[]
            N2 Instance Core running in Americas,TIME,43200,seconds,hour,50,[]
            """.replace("TIME", "2026-10-12 07:00:00 UTC"));
        assertThat(BillTest.rows(bill))
                .containsExactly(
                        "A100SXM40 USD 2026-10 1 3",
                        "H100 USD 2026-10 8 79",
                        "H200 USD 2026-10 1 10",
                        "RTXPRO6000 USD 2026-10 1 3");
        assertThat(String.join("\n", bill.notes())).contains("0.40 USD for A2 cores", "A100 and older");
    }

    @Test
    void googlesAmountIsNotReadInThePricingUnit() {
        assertThatThrownBy(() -> read("""
            sku.description,usage_start_time,usage.amount,usage.pricing_unit,cost
            Nvidia H100 80GB GPU running in Americas,2026-10-12 07:00:00 UTC,3600,hour,9.8
            """)).hasMessageContaining("usage.unit");
    }

    @Test
    void overlappingExportsAreRejectedHoweverTheyAreSplit() throws IOException {
        long seed = 20_261_002;
        Random random = new Random(seed);
        for (int round = 0; round < 10; round++) {
            List<Path> whole = export(1, 31, random);
            assertThat(BillTest.rows(BillReader.read(whole)))
                    .as("seed %d", seed)
                    .containsExactly("H100 USD 2026-10 " + 31 * 4 * 24 * 8 + " " + 31 * 4 * 1_000);
            assertThat(BillReader.read(whole).notes()).noneMatch(note -> note.contains("overlap"));

            int first = 1 + random.nextInt(31);
            List<Path> both = new ArrayList<>(whole);
            both.addAll(export(first, first + random.nextInt(32 - first), random));
            assertThatThrownBy(() -> BillReader.read(both), "seed %d", seed).hasMessageContaining("count twice");
        }
    }

    @Test
    void equalChargesWithoutAResourceAreCountedWithAWarning() throws IOException {
        String first = CUR + "2026-10-01T00:00:00Z,Usage,BoxUsage:p5.48xlarge,1,55,\n";
        CloudBill bill = BillReader.read(
                List.of(write(first), write(first + "2026-10-02T00:00:00Z,Usage,BoxUsage:p5.48xlarge,1,55,\n")));

        assertThat(BillTest.rows(bill)).containsExactly("H100 USD 2026-10 24 165");
        assertThat(bill.notes().getFirst()).contains("seem to overlap");
    }

    /** Four instances on some days of October, shuffled into two files. */
    private List<Path> export(int firstDay, int lastDay, Random random) throws IOException {
        List<String> rows = new ArrayList<>();
        for (int day = firstDay; day <= lastDay; day++) {
            for (int instance = 0; instance < 4; instance++) {
                rows.add("2026-10-%02dT00:00:00Z,Usage,BoxUsage:p5.48xlarge,24,1000,i-%d\n".formatted(day, instance));
            }
        }
        Collections.shuffle(rows, random);
        int cut = 1 + random.nextInt(rows.size() - 1);
        return List.of(
                write(CUR + String.join("", rows.subList(0, cut))),
                write(CUR + String.join("", rows.subList(cut, rows.size()))));
    }

    @ParameterizedTest
    @CsvSource({"Usage., 8", "USAGE, 8", "Rounding_error, 0", "Edp Discount, 0"})
    void aChargeTypeIsKnownByItsLetters(String type, int gpuHours) throws IOException {
        assertThat(BillTest.rows(read(CUR + "2026-10-01T00:00:00Z," + type + ",BoxUsage:p5.48xlarge,1,55,i-1")))
                .containsExactly("H100 USD 2026-10 " + gpuHours + " 55");
    }

    @ParameterizedTest
    @CsvSource({"Usgae", "用量", "7"})
    void anUnknownChargeTypeIsNamed(String type) {
        assertThatThrownBy(() -> read(CUR + "2026-10-01T00:00:00Z," + type + ",BoxUsage:p5.48xlarge,1,55,i-1"))
                .hasMessageContaining("lineItem/LineItemType '" + type + "' is an unknown charge type");
    }

    @Test
    void aGapBetweenFilesPartsTheirPeriods() throws IOException {
        List<Path> files = new ArrayList<>();
        for (String day : List.of("20", "02", "01")) {
            files.add(write(CUR + "2026-10-" + day + "T00:00:00Z,Usage,BoxUsage:p5.48xlarge,1,55,i-1"));
        }
        assertThat(BillReader.readPeriods(files, Optional.empty()))
                .map(bill -> bill.firstDay() + " " + bill.lastDay() + " " + BillTest.rows(bill))
                .containsExactly(
                        "2026-10-01 2026-10-02 [H100 USD 2026-10 16 110]",
                        "2026-10-20 2026-10-20 [H100 USD 2026-10 8 55]");
    }

    @Test
    void googlesReportsCountAfterSavingsWithDatesFromAColumnOrTheFilesName(@TempDir Path downloads) throws IOException {
        String report = """
            %sService description,SKU description,Usage amount,Usage unit,Cost ($),Other savings ($),Unrounded subtotal ($),Subtotal ($),Percent change
            %sCompute Engine,Nvidia L4 GPU running in Americas,"1,488",hour,800.00,-56.00,744.000000,744.00,New
            %3$s,,,,,Subtotal,744.000000,744.00
            %3$s,,,,,Tax,0.000000,0.00
            %3$s,,,,,Filtered total,744.000000,744.00
            """;
        Path named = Files.writeString(
                downloads.resolve("Reports, 2026-10-01 - 2026-10-31.csv"), report.formatted("", "", ""));
        Path monthly = Files.writeString(downloads.resolve("month.csv"), report.formatted("Month,", "2026-10,", ","));
        Path daily = Files.writeString(downloads.resolve("day.csv"), report.formatted("Date,", "2026-10-31,", ","));
        for (Path file : List.of(named, monthly, daily)) {
            CloudBill bill = BillReader.read(file);
            assertThat(BillTest.rows(bill)).containsExactly("L4 USD 2026-10 1488 744");
            assertThat(bill.lastDay()).isEqualTo("2026-10-31");
        }
        Path renamed = Files.copy(named, downloads.resolve("report.csv"));
        assertThatThrownBy(() -> BillReader.read(renamed)).hasMessageContaining("Date > SKU");
    }

    @Test
    void variantsOfAnAzureSizeHaveItsGpusUnlessThoseDiffer() {
        GpuNames names = new GpuNames();
        assertThat(List.of("ND96isnIBH100v5", "Standard_ND96is_noIB_H100_v5", "ND96is flex H100 v5 Spot"))
                .map(names::of)
                .containsOnly(new GpuNames.Named("H100", 8, GpuNames.Item.INSTANCE));
        assertThat(names.of("ND96asf A100 v4").gpus()).isZero();
    }
}
