package org.calx.acceptance.simulator.venue.money;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** A customer's daily statements follow each other without a gap, add up, and end at the ledger's balances. */
record StatementCheck(World world, Ledger ledger, Differences differences) implements Check {
    /** China's markets close for a week and its weekends. */
    private static final int MAX_HOLIDAYS = 9;

    @Override
    public void atEnd() {
        world.customers().forEach(this::check);
        world.customers().forEach(this::checkCardCredit);
    }

    /** Card credit that has not changed since before the last statement is on it. */
    private void checkCardCredit(Customer customer) {
        JsonNode dates =
                customer.api().read("private/records.get_statements", "").get("dates");
        JsonNode last = customer.api()
                .read("private/grid.get_card_activity", "'count': 1")
                .at("/lines/0");
        if (dates.isEmpty()
                || last.isMissingNode()
                || TimeUnit.SECONDS.toDays(last.get("time_s").asLong())
                        >= LocalDate.parse(dates.get(0).asString()).toEpochDay()) {
            return;
        }
        BigDecimal shown = rows(customer, dates.get(0)).stream()
                .filter(row -> "closing_card_credit".equals(row.get("kind")))
                .map(row -> money(row.get("balance_micros")))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        world.note(customer + "'s last statement shows card credit of " + shown);
        differences.compare(
                "card-statement", customer + "'s card credit on the last statement", last.get("balance"), shown);
    }

    private void check(Customer customer) {
        BigDecimal sum = BigDecimal.ZERO;
        Map<Long, BigDecimal> entries = new TreeMap<>();
        for (JsonNode date : customer.api()
                .readAll("private/records.get_statements", "dates", "")
                .reversed()) {
            for (Map<String, String> row : cashRows(customer, date)) {
                if (!row.get("journal_id").isEmpty()) {
                    sum = sum.add(money(row.get("amount_micros")));
                    entries.merge(
                            Long.parseLong(row.get("journal_id")), money(row.get("amount_micros")), BigDecimal::add);
                } else if (row.get("kind").endsWith("_balance")) {
                    differences.compare(
                            "statement", customer + "'s sum of lines", money(row.get("balance_micros")), sum);
                }
            }
        }
        // While markets are on different dates, a later entry can be on an earlier statement.
        BigDecimal balance = BigDecimal.ZERO;
        for (Map.Entry<Long, BigDecimal> entry : entries.entrySet()) {
            balance = balance.add(entry.getValue());
            differences.compare(
                    "statement",
                    customer + "'s balance",
                    balance,
                    ledger.cashAfter(customer.accountId(), entry.getKey()));
        }
        if (entries.isEmpty()
                && ledger.cash(customer.accountId()).signum() != 0
                && world.allCustomers().indexOf(customer) < world.setup().cast().size()
                && world.setup().days() > MAX_HOLIDAYS) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED, "no-statement", "no statement shows " + customer + "'s first deposit");
        }
    }

    /** From the opening balance to the closing one. */
    private List<Map<String, String>> cashRows(Customer customer, JsonNode date) {
        List<Map<String, String>> rows = rows(customer, date);
        return rows.subList(
                0, rows.stream().map(row -> row.get("kind")).toList().indexOf("closing_balance") + 1);
    }

    private List<Map<String, String>> rows(Customer customer, JsonNode date) {
        String csv = customer.api()
                .read("private/records.get_statement", "'date': %s, 'format': 'csv'", date)
                .get("content")
                .asString();
        // Only descriptions are quoted, and they are not needed.
        List<String[]> lines = csv.replaceAll("\"[^\"]*\"", "")
                .lines()
                .map(line -> line.split(",", -1))
                .toList();
        return lines.stream()
                .map(cells -> IntStream.range(0, cells.length)
                        .boxed()
                        .collect(Collectors.toMap(column -> lines.getFirst()[column], column -> cells[column])))
                .filter(row -> world.setup().currency().equals(row.get("currency")))
                .toList();
    }

    private static BigDecimal money(String micros) {
        return BigDecimal.valueOf(Long.parseLong(micros), Ledger.MICRO_DIGITS);
    }
}
