package org.calx.grid.money;

import java.time.YearMonth;
import java.util.List;
import org.calx.grid.money.usage.UsageApi.CommitUsage;
import org.calx.grid.money.usage.UsageApi.CommittedUsage;
import org.calx.grid.money.usage.UsageLines;
import org.calx.grid.money.usage.UsageLines.Billed;
import org.calx.grid.money.usage.UsageStatement;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;

/** Signs commitments to the charges of a bill. Nothing is stored. */
record UsageStatements(
        Transactions transactions,
        GridClock clock,
        ServiceRuntime runtime,
        Settings settings,
        Table<Cluster> clusterTable,
        Bills bills) {
    private static final String OF_BILL = " FROM charge WHERE account = ? AND billed_s >= ? AND billed_s < ?";

    CommittedUsage commit(int accountId, YearMonth month, CommitUsage request) {
        if (!request.challenge().matches("[ -~]+")) {
            throw ApiException.invalid("challenge", "must be printable ASCII");
        }
        long endS = bills.billStartS(month.plusMonths(1));
        Object[] bill = {accountId, bills.billStartS(month), endS};
        UsageLines lines = new UsageLines(transactions
                .sql()
                .query(
                        "SELECT model, SUM(unit_s), SUM(micros)" + OF_BILL
                                + " AND kind IN ('USAGE', 'CORRECTION') GROUP BY lease, model",
                        row -> new Billed(isGpu(row.getString(1)), row.getLong(2), row.getLong(3)),
                        bill));
        List<Long> clusters = transactions
                .sql()
                .query("SELECT DISTINCT cluster" + OF_BILL + " AND lease <> 0", row -> row.getLong(1), bill);
        List<Integer> sellers = transactions
                .sql()
                .query("SELECT DISTINCT seller" + OF_BILL + " AND lease <> 0", row -> row.getInt(1), bill);
        String group = bills.group(accountId);
        String text = ApiJson.MAPPER.writeValueAsString(new UsageStatement(
                settings.issuer(),
                accountId,
                month.toString(),
                settings.currency().name(),
                request.challenge(),
                clock.nowS(),
                bills.billedUntilS(accountId) >= endS,
                clusters.stream().anyMatch(id -> clusterTable.require(id).simulated),
                sellers.stream().map(bills::group).anyMatch(group::equals)
                        || clusters.stream()
                                .map(id -> bills.group(clusterTable.require(id).accountId))
                                .anyMatch(group::equals),
                transactions.sql().number("SELECT SUM(micros)" + OF_BILL, bill),
                lines.usageMicros(),
                lines.lines()));
        return new CommittedUsage(text, runtime.attest(UsageStatement.KIND, text), lines.openings());
    }

    private static boolean isGpu(String model) {
        return !Enrolment.CPU.equals(model) && !Lease.DISK_MODEL.equals(model);
    }
}
