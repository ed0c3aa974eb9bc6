package org.calx.records.home;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.service.account.Holdings.Attention;
import org.calx.service.account.Holdings.HeldUnits;
import org.calx.service.account.Holdings.OpenJob;
import org.calx.service.account.Holdings.OpenLease;
import org.calx.service.account.Holdings.OpenLoan;
import org.calx.service.method.Field;

/** The result of {@code private/home.get_summary}. */
record Summary(
        @Field("The latest business date.") LocalDate date,

        @Field("One for each currency in which the account has had money.")
        List<Wealth> balances,

        @Field("The first 100 open positions by name.") List<OpenPosition> positions,
        @Field("How many there are in all.") int positionCount,

        @Field("Up to 100 leases that are not over, those that end first.")
        List<OpenLease> leases,

        @Field("Up to 100 jobs that wait or run.") List<OpenJob> jobs,
        @Field("Up to 100 loans that it owes or is owed.") List<OpenLoan> loans,
        @Field("Its units of funds and tranches.") List<HeldUnits> units,

        @Field("This month's compute cost against the hedge, by model.")
        List<MonthCost> month,

        @Field("What needs the account, the gravest first.") List<Attention> attention,

        @Field("The services that did not answer. Their lists are missing; the balances are complete.")
        List<String> unavailable) {

    record Wealth(
            @Field("The currency.") String currency,

            @Field("`equity` + `held` + `options` + `set_aside`. Loans and units are not in it.")
            BigDecimal total,

            @Field("`cash` + `unsettled`, which is also `free` + `margin`.")
            BigDecimal equity,

            @Field("The balance in the ledger.") BigDecimal cash,

            @Field("What futures have gained since the last settlement.")
            BigDecimal unsettled,

            @Field("What positions and working orders require.")
            BigDecimal margin,

            @Field("The rest of the equity; negative if collateral covers it, or nothing does.")
            BigDecimal free,

            @Field("What services hold: the sum of the next three.")
            BigDecimal held,

            @Field("Held for leases, bids and bonds.") BigDecimal heldForCompute,
            @Field("Held for loans, funds and insurance.") BigDecimal heldForFinance,
            @Field("Held by other services.") BigDecimal heldForOther,

            @Field("The value of long options and payoffs, less that of short ones.")
            BigDecimal options,

            @Field("Pending withdrawals, the default fund contribution, and cash pledged as collateral.")
            BigDecimal setAside,

            @Field("The total after each of the last 400 business dates, and now.")
            List<TotalDay> history) {}

    record TotalDay(
            @Field("The business date.") LocalDate date,
            @Field("The total.") BigDecimal total) {}

    record OpenPosition(
            @Field("The instrument.") String instrumentName,
            @Field("The currency.") String currency,

            @Field(value = "Negative if short.", unit = "lots")
            long lots,

            @Field("The mean price of entry.") BigDecimal averagePrice,
            @Field("The price at which it is valued.") BigDecimal markPrice,
            @Field("What it has gained since entry.") BigDecimal result) {}

    record MonthCost(
            @Field("The model.") String model,
            @Field("The currency.") String currency,
            @Field("The hours billed so far.") BigDecimal hours,
            @Field("What they cost.") BigDecimal cost,

            @Field("The hours of the futures held on this month.")
            long hedgedHours,

            @Field("Their mean price of entry.") Optional<BigDecimal> hedgePrice,

            @Field(
                    "What futures and options on this month have gained, before fees. Converted futures count as their hours are billed.")
            BigDecimal hedgeResult,

            @Field("The cost less that gain.") BigDecimal netCost) {}
}
