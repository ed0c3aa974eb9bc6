package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.rows;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.market.Fields;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Customers who do nothing wrong. Each has one kind of deal and takes no other step, so a check knows all that it has accepted. */
final class HonestCustomers {
    /** The life of the GPUs in the lender's loans, which one rental can fill. */
    private static final int LIFE_MONTHS = 12;

    private static final Duration BEFORE_FIRST_INSTALMENT = Duration.ofDays(20);
    private static final BigDecimal ALL_INSTALMENTS = BigDecimal.valueOf(500_000);

    /** The covenant of those loans. */
    static final int MAX_LOAN_TO_VALUE_PERCENT = 70;

    /** The loan on one GPU, in hours of its list price. That is about half of its value. */
    private static final int LOAN_HOURS = 2_500;

    /** An honest customer's business, and its first deposit. */
    enum Role {
        TENANT("tess", 500_000),
        LENDER("lena", 5_000_000),
        BORROWER("hal", 20_000);

        private final String customerName;
        private final BigDecimal deposit;

        Role(String customerName, long deposit) {
            this.customerName = customerName;
            this.deposit = BigDecimal.valueOf(deposit);
        }
    }

    private final World world;
    private final Machines machines;
    private final Finance finance = new Finance();
    private final Map<Role, Customer> customers = new EnumMap<>(Role.class);

    HonestCustomers(World world, Machines machines) {
        this.world = world;
        this.machines = machines;
    }

    /** Returns the customer in a role, if its account is open. */
    Optional<Customer> find(Role role) {
        return Optional.ofNullable(customers.get(role)).filter(customer -> !customer.hasLeft());
    }

    /** Opens a role's account. Returns nothing if the story has had one, or during a fault. */
    Optional<Customer> open(Role role) {
        if (customers.containsKey(role) || !world.incidents().isHealthy()) {
            return Optional.empty();
        }
        Customer customer = world.openAccount(role.customerName, Set.of());
        customer.standAside();
        world.bank().deposit(customer, role.deposit);
        customers.put(role, customer);
        return Optional.of(customer);
    }

    /** Has the lender finance all of a provider's free GPUs, and the provider withdraw the loan. */
    void lendTo(Turn borrower) {
        String model = world.setup().models().getFirst();
        int gpus = Fields.sum(rows(Finance.titles(borrower.customer(), model), "loan_id", ""), "gpus")
                .intValue();
        if (gpus == 0) {
            return;
        }
        open(Role.LENDER).or(() -> find(Role.LENDER)).map(borrower::as).ifPresent(lender -> {
            BigDecimal amount =
                    world.setup().price(model, world.today()).multiply(BigDecimal.valueOf((long) gpus * LOAN_HOURS));
            JsonNode loan = finance.command(
                    borrower,
                    "request_loan",
                    "'lender': %d, 'terms': {'model': '%s', 'gpus': %d, 'commitment': %s, 'rate': 0.1, 'months': %d, 'running_cost': 0.1,"
                            + " 'life_months': %d, 'covenants': [{'ratio': 'ltv', 'limit': %s, 'first_month': 0}]}",
                    lender.customer().accountId(),
                    model,
                    gpus,
                    amount,
                    LIFE_MONTHS,
                    LIFE_MONTHS,
                    BigDecimal.valueOf(MAX_LOAN_TO_VALUE_PERCENT, 2));
            finance.act(lender, "fund_loan", loan);
            finance.command(borrower, "draw", "'id': %s, 'amount': %s", loan.get("id"), amount);
            borrower.call(
                    "private/withdraw",
                    "'currency': '%s', 'amount': %s, 'address': '%s'",
                    world.setup().currency(),
                    amount,
                    borrower.customer().bankAccount());
        });
    }

    /** A new provider pays in a little, borrows more on its node, and withdraws the loan to pay for that node. */
    void borrowAndWithdraw(Turn turn) {
        open(Role.BORROWER).map(turn::as).ifPresent(borrower -> {
            borrower.customer().allow(JournalFeed.GRID, Role.BORROWER.deposit);
            world.later(BEFORE_FIRST_INSTALMENT, "paying in", () -> world.bank()
                    .deposit(borrower.customer(), ALL_INSTALMENTS));
            machines.join(borrower);
            lendTo(borrower);
        });
    }
}
