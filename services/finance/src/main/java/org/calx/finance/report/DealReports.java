package org.calx.finance.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.calx.finance.deal.Deal;
import org.calx.finance.deal.Fleet;
import org.calx.finance.deal.Loan;
import org.calx.finance.report.Report.Chart;

/** What the calculators show of a deal and of a fleet. */
public final class DealReports {
    private static final double STRESS = 0.5;
    private static final double MAX_LTV = 999;

    private DealReports() {}

    /** Schedule, cover, loan-to-value and the hedge. */
    public static Report loan(Deal deal) {
        Map<String, BigDecimal> figures = new LinkedHashMap<>();
        figures.put("principal", deal.loan().principal());
        figures.put("instalment", deal.loan().instalment());
        figures.put("lowest_dscr", ratio(deal.lowestCover(1, false)));
        figures.put("covenant_dscr", ratio(deal.loan().minCover()));
        figures.put("break_even_rent", ratio(deal.breakEvenRent(1)));
        figures.put("rent_at_covenant", ratio(deal.breakEvenRent(deal.loan().minCover())));
        figures.put("max_debt", amount(deal.maxDebt()));
        figures.put("dscr_at_half_rent", ratio(deal.lowestCover(1 - STRESS, false)));
        if (deal.hedgeLots() > 0) {
            figures.put("hedged_dscr_at_half_rent", ratio(deal.lowestCover(1 - STRESS, true)));
            figures.put("initial_margin", amount(deal.initialMargin()));
            figures.put("variation_call_if_rents_rise_by_half", amount(deal.variationCall(STRESS)));
        }
        return new Report(
                "Loan against GPUs",
                figures,
                deal.loan().schedule().stream()
                        .map(instalment -> row(deal, instalment))
                        .toList(),
                List.of(
                        new Chart("Balance", List.of("balance")),
                        new Chart("Debt service cover", List.of("dscr", "stress_dscr", "hedged_dscr")),
                        new Chart("Loan-to-value", List.of("ltv_resale", "ltv_auction"))));
    }

    private static Map<String, BigDecimal> row(Deal deal, Loan.Instalment instalment) {
        int month = instalment.month();
        double debtPerGpu = instalment.balance().doubleValue() / deal.fleet().gpus();
        Map<String, BigDecimal> row = new LinkedHashMap<>();
        row.put("month", BigDecimal.valueOf(month));
        row.put("payment", instalment.payment());
        row.put("interest", instalment.interest());
        row.put("balance", instalment.balance());
        row.put("dscr", ratio(deal.cover(month, 1, false)));
        row.put("stress_dscr", ratio(deal.cover(month, 1 - STRESS, false)));
        row.put("hedged_dscr", ratio(deal.cover(month, 1 - STRESS, true)));
        row.put("ltv_resale", loanToValue(debtPerGpu, deal.fleet().resaleValue(month)));
        row.put("ltv_auction", loanToValue(debtPerGpu, deal.fleet().auctionValue(month)));
        return row;
    }

    private static BigDecimal loanToValue(double debt, double value) {
        return ratio(debt == 0 ? 0 : Math.min(MAX_LTV, debt / value));
    }

    /** Book, resale, auction and income value of the whole fleet, quarter by quarter. */
    public static Report value(Fleet fleet) {
        Map<String, BigDecimal> figures = new LinkedHashMap<>();
        figures.put("cost_per_gpu", fleet.costPerGpu().setScale(2, RoundingMode.HALF_EVEN));
        figures.put("income_value_per_gpu", amount(fleet.incomeValue(0)));
        figures.put(
                "income_value_per_gpu_at_30_pct_less_rent",
                amount(fleet.withRentTimes(0.7).incomeValue(0)));
        return new Report(
                "Value of a GPU fleet",
                figures,
                IntStream.rangeClosed(0, 4 * fleet.lifeYears())
                        .mapToObj(quarter -> row(fleet, 3 * quarter))
                        .toList(),
                List.of(new Chart("Fleet value", List.of("book", "resale", "auction", "income"))));
    }

    private static Map<String, BigDecimal> row(Fleet fleet, int month) {
        Map<String, BigDecimal> row = new LinkedHashMap<>();
        row.put("month", BigDecimal.valueOf(month));
        row.put("book", amount(fleet.gpus() * fleet.bookValue(month)));
        row.put("resale", amount(fleet.gpus() * fleet.resaleValue(month)));
        row.put("auction", amount(fleet.gpus() * fleet.auctionValue(month)));
        row.put("income", amount(fleet.gpus() * fleet.incomeValue(month)));
        return row;
    }

    private static BigDecimal amount(double estimate) {
        return BigDecimal.valueOf(estimate).setScale(0, RoundingMode.HALF_EVEN);
    }

    private static BigDecimal ratio(double value) {
        return BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_EVEN);
    }
}
