package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/**
 * The operator's daily handling of defaults, by the manual. A default must end, must cost other customers nothing within the
 * stress, and must take the house's capital before their money beyond it.
 */
final class DefaultDesk implements Check {
    static final String CHECK = "default-does-not-finish";

    /** An auction, a close-out with the waterfall, and the same again with more capital. */
    private static final int MAX_DAYS = 3;

    /** The day runner needs one to see that a call has been met. */
    private static final Duration LIQUIDATION_ROUND = Duration.ofSeconds(11);

    private final World world;
    private final Board board;
    private final EstateDesk estates;
    private final RandomGenerator random;
    private final Map<Customer, Integer> daysInDefault = new LinkedHashMap<>();
    private final Set<Integer> auctioned = new TreeSet<>();

    DefaultDesk(World world, Board board) {
        this.world = world;
        this.board = board;
        estates = new EstateDesk(world, board);
        random = world.setup().random("defaults");
    }

    /** A restore undoes the operator's steps, so they begin again. */
    @Override
    public void afterRepair(Incident incident) {
        if (incident.kind() == Incident.Kind.RESTORE) {
            daysInDefault.clear();
        }
    }

    @Override
    public void daily() {
        boolean isLastDay = world.isLastEvening();
        if (isLastDay) {
            Treasurers.decide(world, false);
        }
        for (Customer customer : world.customers()) {
            if (auctioned.contains(customer.accountId())
                    && is(customer.api().read("private/calx.get_kill_switch", ""), "by_venue", true)) {
                // An auction has pulled it, and a restore may have undone the lifting.
                world.operate("kill-switch", "--account", customer.accountId(), "--lift");
            }
            estates.advance(customer, isLastDay);
            JsonNode summary = customer.summary();
            if (decimal(summary, "equity")
                            .add(summary.path("secured_gain").asDecimal(BigDecimal.ZERO))
                            .signum()
                    < 0) {
                int day = daysInDefault.merge(customer, 1, Integer::sum);
                if (day == 1 && !isLastDay && !Board.positions(customer).isEmpty() && random.nextBoolean()) {
                    auction(customer);
                } else if (day <= MAX_DAYS || isLastDay) {
                    finish(customer, isLastDay ? MAX_DAYS : day);
                    world.venue().runFor(EstateDesk.CLOSE_OUT);
                }
                continue;
            }
            daysInDefault.remove(customer);
            if (isLastDay) {
                world.bank()
                        .deposit(
                                customer,
                                decimal(summary, "maintenance_margin").subtract(decimal(summary, "margin_balance")));
            } else if (is(summary, "margin_call/missed", true) && random.nextInt(MAX_DAYS) == 0) {
                auction(customer);
            }
        }
        if (isLastDay) {
            estates.checkAllEnded();
            world.venue().runFor(LIQUIDATION_ROUND);
        }
        world.quiet().await();
    }

    private void auction(Customer defaulter) {
        auctioned.add(defaulter.accountId());
        world.operate(
                "default",
                "auction",
                "--account",
                defaulter.accountId(),
                "--currency",
                world.setup().currency(),
                "--reserve=" + (defaulter.money("equity").signum() < 0 ? -5_000 : 0),
                "--open");
        for (Customer bidder : world.customers()) {
            if (bidder != defaulter && bidder.isPresent() && random.nextBoolean()) {
                bidder.api().read("private/calx.get_portfolio_auctions", "").forEach(auction -> bidder.api()
                        .attempt(
                                "private/calx.bid_for_portfolio",
                                "'auction_id': %s, 'amount': %d",
                                auction.get("auction_id"),
                                random.nextInt(-6_000, 2_000)));
            }
        }
    }

    private void finish(Customer defaulter, int day) {
        int id = defaulter.accountId();
        defaulter.api().attempt("private/cancel_all", "");
        PrivateDeals.endDeliveries(world, defaulter);
        for (JsonNode position : Board.positions(defaulter)) {
            if (random.nextBoolean()) {
                world.operate(
                        "close-out",
                        "backstop",
                        "--account",
                        id,
                        "--instrument",
                        text(position, Board.NAME),
                        "--discount",
                        3);
            }
            board.tearUp(defaulter, text(position, Board.NAME));
        }
        BigDecimal debt = defaulter.money("equity").negate();
        if (debt.signum() <= 0) {
            return;
        }
        if (day == MAX_DAYS || random.nextBoolean()) {
            world.operate(
                    "default",
                    "capital",
                    "--currency",
                    world.setup().currency(),
                    "--amount",
                    cents(1
                            + capital().doubleValue()
                            + debt.doubleValue() * (day == MAX_DAYS ? 1 : random.nextDouble())));
        }
        priceForeignCash(defaulter);
        Map<Customer, BigDecimal> lost = losses();
        Runnable checkGuarantors = Guarantors.watch(world, defaulter);
        SimulatedVenue.Result result = world.operate(
                "default", "close", "--account", id, "--currency", world.setup().currency(), "--despite-assets");
        losses().forEach((customer, total) -> lost.put(customer, total.subtract(lost.get(customer))));
        lost.values().removeIf(loss -> loss.signum() <= 0);
        checkRank(defaulter, debt, lost);
        Guarantors.checkLines(world);
        if (lost.isEmpty()) {
            checkGuarantors.run();
        }
        if (day == MAX_DAYS && defaulter.money("equity").signum() < 0) {
            BigDecimal held = sum(defaulter.api().read("private/calx.get_holds", ""), "held");
            world.violate(
                    Promise.WAY_OUT,
                    CHECK,
                    "%s still owes %s after %s days, with %s held by services and %s firm contracts: %s"
                            .formatted(
                                    defaulter,
                                    debt,
                                    day,
                                    held,
                                    PriceSetters.contracts(defaulter).size(),
                                    (result.out() + result.err()).strip()));
        }
    }

    /** The waterfall can take another currency only at a declared price. */
    private void priceForeignCash(Customer defaulter) {
        if (micros(defaulter.api().read("private/get_account_summary", "'currency': '%s'", Insurers.FOREIGN), "balance")
                > 0) {
            world.operate(
                    "collateral",
                    "declare",
                    "--kind=EUROS",
                    "--cash",
                    "--asset",
                    Insurers.FOREIGN,
                    "--covers",
                    world.setup().currency(),
                    "--haircut=5");
            world.operate("collateral", "price", "--kind=EUROS", "--price=1.1");
        }
    }

    private void checkRank(Customer defaulter, BigDecimal debt, Map<Customer, BigDecimal> lost) {
        if (lost.isEmpty()) {
            return;
        }
        String paid = "%s owed %s, and others paid %s".formatted(defaulter, debt, lost);
        if (board.isWithinStress()) {
            world.violate(Promise.NOBODY_PAYS_FOR_ANOTHER, "loss-within-stress", paid);
        } else if (capital().compareTo(Guarantors.lines(world)) > 0
                || lost.values().stream()
                                .reduce(BigDecimal.ZERO, BigDecimal::add)
                                .compareTo(debt)
                        > 0) {
            world.violate(
                    Promise.NOBODY_PAYS_FOR_ANOTHER, "loss-out-of-rank", paid + ", while the house keeps " + capital());
        }
    }

    /** What each customer has paid for defaults so far. */
    private Map<Customer, BigDecimal> losses() {
        Map<Customer, BigDecimal> losses = new LinkedHashMap<>();
        world.customers()
                .forEach(customer -> losses.put(
                        customer,
                        sum(
                                        customer.api()
                                                .read(
                                                        "private/get_transaction_log",
                                                        "'query': 'default_loss', 'start_timestamp': 0")
                                                .get("logs"),
                                        "change")
                                .negate()));
        return losses;
    }

    private BigDecimal capital() {
        return sum(
                rows(
                        world.staff().read("private/risk.get_resources", "").get("currencies"),
                        "currency",
                        world.setup().currency()),
                "house_capital");
    }
}
