package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.app.UserError;
import org.calx.finance.deal.Deal;
import org.calx.finance.deal.DealFile;
import org.calx.finance.deal.Fleet;
import org.calx.finance.deal.Loan.Instalment;
import org.calx.finance.report.DealReports;
import org.calx.finance.report.HtmlReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's deal. Instalment and balance are QuantLib's; the other figures come from closed formulas. */
class DealTest {
    @TempDir
    Path folder;

    private static String manualsDeal() throws IOException {
        return Files.readString(Path.of("../../docs/quant/finance.md")).split("```(hocon)?")[1];
    }

    private Deal deal(String changes) throws IOException {
        return new DealFile(Files.writeString(folder.resolve("deal.conf"), manualsDeal() + changes)).deal();
    }

    @Test
    void theScheduleRepaysThePrincipalExactly() throws IOException {
        List<Instalment> schedule = deal("").loan().schedule();

        assertThat(schedule.getFirst().payment()).isEqualByComparingTo("693873.59");
        assertThat(schedule.get(11).balance()).isCloseTo(new BigDecimal("15036833.92"), within(new BigDecimal("0.12")));
        assertThat(schedule.stream()
                        .map(Instalment::redemption)
                        .reduce(BigDecimal::add)
                        .orElseThrow())
                .isEqualByComparingTo("21504000");
        assertThat(deal("loan.rate = 0").loan().instalment()).isEqualByComparingTo("597333.33");
    }

    @Test
    void coverAndHedge() throws IOException {
        Deal deal = deal("");

        assertThat(deal.lowestCover(1, false)).isCloseTo(1.367, within(0.0005));
        assertThat(deal.breakEvenRent(1.15)).isCloseTo(1.903, within(0.0005));
        assertThat(deal.maxDebt()).isCloseTo(24_498_646.11, within(0.01));
        assertThat(deal.lowestCover(0.5, false)).isCloseTo(0.387, within(0.0005));
        assertThat(deal.lowestCover(0.5, true)).isCloseTo(1.073, within(0.0005));
        assertThat(deal.initialMargin()).isCloseTo(5.14e6, within(0.005e6));
        assertThat(deal.variationCall(0.5)).isCloseTo(17.1e6, within(0.05e6));
    }

    @Test
    void threeValues() throws IOException {
        Fleet fleet = deal("fleet.rent-decay = 0.175").fleet();

        assertThat(fleet.bookValue(36)).isCloseTo(15_000, within(1e-6));
        assertThat(fleet.resaleValue(36)).isCloseTo(13_800, within(1e-6));
        assertThat(fleet.incomeValue(0)).isCloseTo(22_112, within(1d));
        assertThat(fleet.withRentTimes(0.7).incomeValue(0)).isCloseTo(10_886, within(1d));
    }

    @Test
    void aForwardCurveReplacesTheRent() throws IOException {
        Deal deal = deal("fleet { rent = null, forward-curve = [2.14, 1.07] }");

        assertThat(deal.cover(1, 1, false)).isCloseTo(1.367, within(0.0005));
        assertThat(deal.cover(30, 1, false)).isCloseTo(0.387, within(0.0005));
    }

    @Test
    void aFileFromWindowsGivesTheSameReport() throws IOException {
        Path file = Files.writeString(
                folder.resolve("windows.conf"),
                "\uFEFF" + manualsDeal().replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);

        assertThat(HtmlReport.of(DealReports.loan(new DealFile(file).deal())))
                .isEqualTo(HtmlReport.of(DealReports.loan(deal(""))))
                .contains("693,873.59");
    }

    @Test
    void linesMayEndWithCarriageReturnsAlone() throws IOException {
        Path file = Files.writeString(
                folder.resolve("mac.conf"),
                "# a deal\rfleet { gpus = 8\rcost-per-gpu = 30000\rrent = 2\rrunning-cost = 0.5 }\rloan.rate = 10\r");

        assertThat(new DealFile(file).fleet().gpus()).isEqualTo(8);
        assertThatThrownBy(() -> new DealFile(Files.writeString(file, "\r\rfleets = 1\r")))
                .hasMessageContaining("mac.conf:3: fleets");
    }

    @ParameterizedTest
    @CsvSource({
        "loan.rate = 10, loan.rate",
        "fleet.gpu = 8, gpu",
        "fleet.resale-shares = [high], resale-shares",
        "loan.months = 0, loan.months"
    })
    void aWrongKeyIsNamed(String change, String key) {
        assertThatThrownBy(() -> deal(change)).isInstanceOf(UserError.class).hasMessageContaining(key);
    }
}
