package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** One lease's rows in its buyer's bills, with their tax. */
final class Charges {
    BigDecimal usage = BigDecimal.ZERO;
    BigDecimal fees = BigDecimal.ZERO;

    /** Credits and refunds, as a positive amount. */
    BigDecimal credits = BigDecimal.ZERO;

    /** The tax in usage and fees. */
    BigDecimal tax = BigDecimal.ZERO;

    long unitS;

    /** Reads all of a customer's bills, by lease. */
    static Map<Long, Charges> read(World world, Customer customer) {
        Map<Long, Charges> byLease = new TreeMap<>();
        YearMonth last = YearMonth.from(world.today().plusDays(1));
        for (YearMonth month = YearMonth.from(world.setup().firstDate());
                !month.isAfter(last);
                month = month.plusMonths(1)) {
            String category = "";
            for (JsonNode row : customer.api().readAll(GRID + "get_bill", "rows", "'month': '%s'", month)) {
                String own = row.get("ChargeCategory").asString();
                category = "Tax".equals(own) ? category : own;
                long leaseId = Long.parseLong(row.get("ResourceId").asString().replace("lease-", ""));
                byLease.computeIfAbsent(leaseId, _ -> new Charges()).add(category, row);
            }
        }
        return byLease;
    }

    private void add(String category, JsonNode row) {
        BigDecimal cost = new BigDecimal(row.get("BilledCost").asString());
        unitS += row.path("x_UnitSeconds").asLong(0);
        if ("Tax".equals(row.get("ChargeCategory").asString())) {
            tax = tax.add(cost.max(BigDecimal.ZERO));
        }
        if ("Usage".equals(category)) {
            usage = usage.add(cost);
        } else if (cost.signum() > 0) {
            fees = fees.add(cost);
        } else {
            credits = credits.subtract(cost);
        }
    }

    BigDecimal gross() {
        return usage.add(fees);
    }
}
