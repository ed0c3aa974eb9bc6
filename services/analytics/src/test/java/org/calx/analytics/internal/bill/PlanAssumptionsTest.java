package org.calx.analytics.internal.bill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.GpuInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Made-up bills. Eight GPUs use 5,952 hours in March, the month that is hedged. */
class PlanAssumptionsTest {
    private static final String CUR =
            "lineItem/UsageStartDate,lineItem/UsageEndDate,lineItem/LineItemType,lineItem/UsageType,"
                    + "lineItem/UsageAmount,lineItem/UnblendedCost,savingsPlan/SavingsPlanEffectiveCost,savingsPlan/EndTime,lineItem/CurrencyCode\n";
    private static final String OCTOBER = "2026-10-01,2026-11-01,Usage,p5.48xlarge,744,29760,,,USD\n";
    private static final String GOOGLE =
            "SKU description,Credit type,Usage start date,Usage end date,Usage amount,Cost ($)\n"
                    + "Nvidia H100 80GB GPU,,2026-10-01,2026-10-31,\"5,952\",29760.00\n";

    @TempDir
    private Path folder;

    private Map<String, String> given = Map.of();

    private Optional<String> answer(String topic) {
        return Optional.ofNullable(given.get(topic));
    }

    /** The hours to hedge, the price and currency, and what is asked. */
    private String plan(String... texts) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String text : texts) {
            files.add(Files.writeString(folder.resolve(files.size() + ".csv"), text));
        }
        var futures = new Planner.Futures("H100", "H100", "USD", 730, Map.of(), _ -> Optional.empty());
        HedgePlan plan = new Planner(List.of(futures), YearMonth.of(2027, 3), 1, 100)
                .plan(
                        BillReader.read(files, answer("currency")),
                        new BillAnswers(answer("period"), answer("currency"), answer("price"), answer("commitment"))
                                .checked());
        var hedge = plan.hedges().getFirst();
        return plan.orders().stream().mapToLong(HedgePlan.PlannedOrder::hours).sum() + " at "
                + hedge.price().stripTrailingZeros().toPlainString() + " " + hedge.currency() + " "
                + plan.questions().stream().map(HedgePlan.PlanQuestion::topic).toList();
    }

    private static String daily(int days, String row) {
        return IntStream.rangeClosed(1, days).mapToObj(row::formatted).collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void eachAccountHasItsOwnPeriod() throws IOException {
        assertThat(plan(CUR + "2026-08-01,2026-11-01,Usage,p5.48xlarge,2208,88320,,,USD", CUR + OCTOBER))
                .isEqualTo("11904 at 5 USD []");
        String august = CUR + OCTOBER.replace("-10-", "-08-").replace("-11-", "-09-");
        assertThat(plan(august, CUR + OCTOBER))
                .as("September's file is missing")
                .isEqualTo("5952 at 5 USD []");
        String other = "月份,型号,卡时,金额,币种\n2026-10,H100 SXM,5952,29760,美元";
        assertThat(plan(august, other)).isEqualTo("11904 at 5 USD [period]");
        given = Map.of("period", "latest");
        assertThat(plan(august, other)).isEqualTo("5952 at 5 USD []");
    }

    @Test
    void aFallCountsAtOnceAndARiseAfterFourWeeks() throws IOException {
        String other = CUR + "2026-08-01,2026-11-01,Usage,m5.large,2208,200,,,USD\n";
        assertThat(plan(other + "2026-08-01,2026-10-28,Usage,p5.48xlarge,2112,84480,,,USD"))
                .isEqualTo("0 at 5 USD [period]");
        assertThat(plan(other + OCTOBER)).isEqualTo("5952 at 5 USD [period]");
        assertThat(plan(other + "2026-10-25,2026-11-01,Usage,p5.48xlarge,276,11040,,,USD"))
                .isEqualTo("744 at 5 USD [period]");
    }

    @Test
    void aFewDaysAreNoWholeMonth() throws IOException {
        String table = "date,model,gpu_hours,cost,currency\n" + daily(10, "2026-12-%02d,H100,192,960,USD");
        assertThat(plan(table)).isEqualTo("5952 at 5 USD [period]");
        assertThat(plan(table + "2026-12-11,H100,8,40,USD")).isEqualTo("5952 at 5 USD [period]");
        given = Map.of("period", "months");
        assertThat(plan(table)).isEqualTo("1920 at 5 USD []");
    }

    @Test
    void aPromotionIsNotInThePrice() throws IOException {
        String aws = CUR + OCTOBER + "2026-10-01,2026-11-01,Credit,p5.48xlarge,0,-23808,,,USD";
        assertThat(plan(aws)).isEqualTo("5952 at 5 USD [price]");
        assertThat(plan(GOOGLE + "Nvidia H100 80GB GPU,PROMOTION,2026-10-01,2026-10-31,0,-900"))
                .isEqualTo("5952 at 5 USD [currency, price]");
        assertThat(plan("""
            sku.description,usage_start_date,usage_end_date,usage.amount,cost,currency,credits
            H100 GPU,2026-10-01,2026-10-31,5952,29760,USD,"[{""amount"":-5952,""type"":""DISCOUNT""},{""amount"":-9,""type"":""PROMOTION""}]"
            """)).isEqualTo("5952 at 4 USD [price]");
        given = Map.of("price", "paid");
        assertThat(plan(aws)).isEqualTo("5952 at 1 USD []");
    }

    @Test
    void theCurrencyIsReadAboveTheHeaderOrAsked() throws IOException {
        assertThat(plan("Invoice number,7,\nBilling ID,2-2,\nCurrency,CAD,\n" + GOOGLE))
                .isEqualTo("5952 at 5 CAD []");
        given = Map.of("currency", "nzd");
        assertThat(plan(GOOGLE)).isEqualTo("5952 at 5 NZD []");
        assertThatThrownBy(() -> plan(CUR + OCTOBER)).hasMessageContaining("not converted");
    }

    @Test
    void committedHoursAreHedgedFromTheCommitmentsEnd() throws IOException {
        String covered = CUR + "2026-10-01,2026-11-01,SavingsPlanCoveredUsage,p5.48xlarge,744,29760,17856,%s,USD\n";
        assertThat(plan(covered.formatted(""))).isEqualTo("0 at 3 USD [commitment]");
        assertThat(plan(covered.formatted("2027-03-22T00:00:00.000Z") + OCTOBER))
                .as("ten days more")
                .isEqualTo("7872 at 5 USD []");
        assertThat(plan("Date,MeterName,Quantity,Cost,Currency,PricingModel\n"
                        + daily(31, "10/%d/2026,ND96isrH100v5,24,576,USD,Reservation")))
                .isEqualTo("0 at 3 USD [commitment]");
        assertThat(plan(GOOGLE + "Nvidia H100 80GB GPU,COMMITTED_USAGE_DISCOUNT,2026-10-01,2026-10-31,0,-14880\n"
                        + "Commitment v1: Nvidia H100 80GB GPU,,2026-10-01,2026-10-31,2976,9000"))
                .isEqualTo("2976 at 5 USD [currency, commitment]");
        given = Map.of("commitment", "2027-02");
        assertThat(plan(covered.formatted(""))).isEqualTo("5952 at 3 USD []");
    }

    /** As users have reported them to Kubecost (414, 917) and the FOCUS converters (253, 304). Azure also marks the first row as Unicode. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Datum (Date),Zähler (MeterName),Menge (Quantity),Kosten (Cost),Währung (Currency)",
                "Date,ProductName,Quantity,CostInBillingCurrency,BillingCurrencyCode",
                "date,meterName,quantity,costInBillingCurrency,billingCurrency",
                "Date,MeterName,Quantity,Cost,BillingCurrency"
            })
    void azuresHeaders(String header) throws IOException {
        assertThat(plan("\ufeff" + header + "\n\ufeff" + daily(31, "10/%02d/2026,ND96isrH100v5,24,960,EUR") + header))
                .isEqualTo("5952 at 5 EUR []");
    }

    /** Koku (5393, 5446, 5578) and the FinOps toolkit (1092) have counted them twice. */
    @Test
    void aSavingsPlansFeesAndNegationsDoNotCount() throws IOException {
        for (String type :
                List.of("SavingsPlanUpfrontFee", "SavingsPlanRecurringFee", "SavingsPlanNegation", "Purchase")) {
            assertThat(plan(CUR + OCTOBER + "2026-10-01,2029-10-01," + type + ",p5.48xlarge,1,9000,,,USD"))
                    .isEqualTo("5952 at 5 USD []");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OCI - Compute - GPU - RTX PRO 6000, RTXPRO6000, 1",
        "Compute - GPU - A100 - v2, A100, 1",
        "BM.GPU.H100.8, H100, 8",
        "gpu_8x_h100_sxm5, H100, 8",
        "gpu-h200x8-1128gb, H200, 8",
        "gpu_1x_a6000, RTXA6000, 1",
        "910B rental, ASCEND910B, 1",
        "A100-PCIE-40GB rental, A100PCIE40, 1",
        "A4 Nvidia B200 (1 gpu slice), B200, 1",
        "P40 LRS Disk, '', 0"
    })
    void descriptionsAreLookedUpInTheCatalogue(String text, String model, int gpus) {
        assertThat(new GpuNames().of(text))
                .extracting(GpuNames.Named::model, GpuNames.Named::gpus)
                .containsExactly(model, gpus);
    }

    @Test
    void everyListedInstanceIsFound() {
        assertThat(GpuInstance.all()).allSatisfy(each -> {
            assertThat(new GpuNames().of(each.name()))
                    .isEqualTo(new GpuNames.Named(each.model(), each.gpus(), each.sharedBy(), GpuNames.Item.INSTANCE));
            assertThat(Accelerators.builtIn().identify(each.model())).contains(each.model());
        });
    }
}
