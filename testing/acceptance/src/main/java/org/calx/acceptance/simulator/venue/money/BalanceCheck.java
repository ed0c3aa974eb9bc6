package org.calx.acceptance.simulator.venue.money;

import static org.calx.acceptance.simulator.venue.story.Rows.sum;
import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.core.ledger.HouseAccount;
import tools.jackson.databind.JsonNode;

/** The bank, the gateway, Home, the activity, invoices and the books agree with the ledger. */
record BalanceCheck(World world, Ledger ledger, Activity activity, Differences differences) implements Check {
    @Override
    public void onCall(Call call) {
        if (call.did("private/withdraw")) {
            differences.compare(
                    "withdrawal",
                    "the amount of withdrawal " + call.result().get("id"),
                    call.result().get("amount"),
                    call.params().get("amount").asDecimal().setScale(2, RoundingMode.DOWN));
        }
    }

    @Override
    public void daily() {
        world.customers().forEach(this::checkCustomer);
        differences.compare("ledger", "all held cash", ledger.cash(HouseAccount.HELD), ledger.held(HouseAccount.HELD));
        checkBooks();
    }

    private void checkCustomer(Customer customer) {
        int id = customer.accountId();
        JsonNode summary = customer.summary();
        differences.compare(
                "ledger",
                "what " + customer + " has paid in",
                ledger.paidIn(id),
                world.bank().paidIn(customer));
        differences.compare("gateway", customer + "'s cash", summary.get("balance"), ledger.cash(id));
        differences.compare(
                "activity",
                customer + "'s cash and held cash",
                sum(activity.of(customer), "amount"),
                ledger.cash(id).add(ledger.held(id)));
        differences.compare("activity", customer + "'s held cash", sum(activity.of(customer), "held"), ledger.held(id));
        for (JsonNode home :
                inCurrency(customer.api().read("private/home.get_summary", "").get("balances"))) {
            checkMoneyView(customer, home);
            differences.compare("home", customer + "'s cash", home.get("cash"), ledger.cash(id));
            differences.compare("home", customer + "'s held cash", home.get("held"), ledger.held(id));
            differences.compare(
                    "home",
                    customer + "'s total",
                    home.get("total"),
                    total(
                            home,
                            "cash",
                            "unsettled",
                            "held_for_compute",
                            "held_for_finance",
                            "held_for_other",
                            "options",
                            "set_aside"));
        }
    }

    /** Beyond the ledger's total, the view has only card credit, loans, units and claims. */
    private void checkMoneyView(Customer customer, JsonNode home) {
        JsonNode money = inCurrency(
                        customer.api().read("private/home.get_money", "").get("balances"))
                .getFirst();
        BigDecimal card = total(customer.api().read("private/grid.get_card_credit", ""), "credit", "held");
        BigDecimal claims = sum(
                money.get("parts")
                        .valueStream()
                        .filter(where("kind", "fund_units", "lent", "borrowed", "unpaid_claims")),
                "amount");
        differences.compare(
                "home",
                "all of " + customer + "'s money",
                money.get("total"),
                total(home, "total").add(card).add(claims));
    }

    private void checkBooks() {
        JsonNode clientMoney = inCurrency(world.staff().read("private/records.get_client_money", ""))
                .getFirst();
        BigDecimal bank = ledger.cash(HouseAccount.BANK).negate();
        differences.compare("books", "client money and its excess", total(clientMoney, "owed", "excess"), bank);
        YearMonth month = YearMonth.from(LocalDate.parse(clientMoney.get("date").asString()));
        List<JsonNode> balances = inCurrency(world.staff()
                .read("private/records.get_books", "'month': '%s'", month)
                .get("balances"));
        differences.compare("books", "the trial balance", sum(balances.stream(), "closing"), BigDecimal.ZERO);
        new TreeMap<>(Map.of(
                        "Assets:Bank", bank.negate(),
                        "Liabilities:Customers:Held", ledger.cash(HouseAccount.HELD),
                        "Liabilities:Customers:Withdrawals", ledger.cash(HouseAccount.WITHDRAWALS),
                        "Liabilities:Customers:Clearing", ledger.cash(HouseAccount.CLEARING)))
                .forEach((account, credit) -> differences.compare(
                        "books",
                        account,
                        sum(balances.stream().filter(where("account", account)), "closing"),
                        credit.negate()));
        if (TaxArea.role(world.setup()).isEmpty()) {
            compareIncome(balances, "Income:Commissions", ledger.commissions());
            compareIncome(
                    balances,
                    "Income:ExchangeFees",
                    ledger.cash(HouseAccount.FEES).subtract(ledger.commissions()));
        } else {
            compareIncome(
                    balances,
                    "Income:(Commissions|ExchangeFees|Rounding)|.*Rent|.*Tax.*",
                    ledger.cash(HouseAccount.FEES).add(ledger.cash(HouseAccount.ROUNDING)));
        }
    }

    /** The fraction of a cent that a closed account leaves of its card credit is rounding too, and is not in the ledger. */
    private void compareIncome(List<JsonNode> balances, String accounts, BigDecimal credit) {
        long maxCents = accounts.contains("Rounding")
                ? world.allCustomers().stream().filter(Customer::hasLeft).count()
                : 0;
        differences.compare(
                "books",
                accounts,
                sum(
                        balances.stream()
                                .filter(row -> row.get("account").asString().matches(accounts)),
                        "closing"),
                credit.negate(),
                BigDecimal.valueOf(maxCents, 2));
    }

    @Override
    public void atEnd() {
        for (Customer customer : world.customers()) {
            Stream<JsonNode> invoices = activity.months().map(month -> customer.api()
                    .read(
                            "private/records.get_invoice",
                            "'month': '%s', 'currency': '%s', 'buyer': {'name': '%s'}",
                            month,
                            world.setup().currency(),
                            customer));
            differences.compare(
                    "invoice",
                    "the sum of " + customer + "'s fees",
                    sum(invoices, "gross"),
                    ledger.fees(customer.accountId()));
        }
    }

    private List<JsonNode> inCurrency(JsonNode rows) {
        return rows.valueStream()
                .filter(where("currency", world.setup().currency()))
                .toList();
    }

    private static BigDecimal total(JsonNode row, String... fields) {
        return Stream.of(fields).map(field -> row.get(field).decimalValue()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
