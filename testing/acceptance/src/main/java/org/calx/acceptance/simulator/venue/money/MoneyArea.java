package org.calx.acceptance.simulator.venue.money;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;

/** Money that enters and leaves the venue. */
public final class MoneyArea implements Area {
    private static final int PAYOUT_HOUR = 12;
    private static final String NO_CHAIN = "its service needs a chain, and calx init does not enable it";

    private final Cards cards = new Cards();

    @Override
    public void configure(Setup setup) {
        cards.configure(setup);
    }

    @Override
    public List<Action> actions() {
        return Stream.concat(
                        cards.actions().stream(),
                        Stream.of(
                                Action.of("bank.deposit", 0.4, MoneyArea::deposit)
                                        .basic(),
                                Action.of("bank.withdraw", 0.7, MoneyArea::withdraw, "private/withdraw")
                                        .basic(),
                                Action.of(
                                        "bank.schedule",
                                        0.1,
                                        MoneyArea::schedulePayouts,
                                        "private/identity.set_payout_schedule",
                                        "private/identity.end_payout_schedule"),
                                Action.of("bank.cancel", 0.5, MoneyArea::cancel, "private/cancel_withdrawal"),
                                Action.of(
                                        "books.confirm", 0.2, MoneyArea::confirm, "private/records.confirm_statement"),
                                Action.of(
                                        "books.papers",
                                        0.2,
                                        MoneyArea::issuePapers,
                                        "private/records.issue_papers",
                                        "private/grid.issue_papers"),
                                Action.of(
                                        "books.close",
                                        0.05,
                                        turn -> turn.world()
                                                .staff()
                                                .call("private/records.close_books", "'month': '%s'", lastMonth(turn)),
                                        "private/records.close_books")))
                .toList();
    }

    @Override
    public List<Check> open(World world) {
        world.everyDay(PAYOUT_HOUR, "payouts", world.bank()::payWithdrawals);
        Ledger ledger = new Ledger(world);
        Differences differences = new Differences(world);
        Activity activity = new Activity(world);
        List<Check> checks = new ArrayList<>(List.of(ledger));
        JournalFeed.SERVICES.forEach(service -> checks.add(new CashCheck(world, ledger, service)));
        if (!world.setup().isSmall()) {
            checks.addAll(List.of(
                    activity,
                    new BalanceCheck(world, ledger, activity, differences),
                    new DealCheck(world, activity),
                    new StatementCheck(world, ledger, differences)));
        }
        cards.open(world, ledger, differences).ifPresent(checks::add);
        return checks;
    }

    /** Keeps all but a little of the free cash, so that the customer's other plans go on, and ends the schedule after one payout. */
    private static void schedulePayouts(Turn turn) {
        String currency = turn.world().setup().currency();
        BigDecimal keep = turn.customer()
                .money("available_withdrawal_funds")
                .subtract(turn.amount(1, 500))
                .max(BigDecimal.ZERO);
        turn.call(
                "private/identity.set_payout_schedule",
                "'currency': '%s', 'every': 'day', 'address': '%s', 'keep': %s",
                currency,
                turn.customer().bankAccount(),
                keep.toPlainString());
        turn.world()
                .later(
                        Duration.ofDays(1),
                        "ending payouts",
                        () -> turn.call("private/identity.end_payout_schedule", "'currency': '%s'", currency));
    }

    private static void deposit(Turn turn) {
        turn.world()
                .bank()
                .deposit(turn.customer(), turn.amount(1, turn.customer().is(Trait.SHORT_OF_CASH) ? 100 : 100_000));
        if (turn.chance(0.2) && turn.world().incidents().isHealthy()) {
            turn.world().bank().bookAgain(turn.customer());
        }
    }

    /** Asks for a small amount, or for all but a round sum of what the venue shows as free, or for too much. */
    private static void withdraw(Turn turn) {
        BigDecimal free = turn.customer().money("available_withdrawal_funds");
        BigDecimal amount = turn.pick(List.of(
                turn.amount(1, 500),
                turn.amount(500, 5_000),
                free.remainder(BigDecimal.valueOf(1_000)),
                turn.customer().money("balance").add(turn.amount(1_000, 2_000))));
        if (amount.signum() > 0) {
            turn.call(
                    "private/withdraw",
                    "'currency': '%s', 'amount': %s, 'address': '%s', 'request_id': 'w%x'",
                    turn.world().setup().currency(),
                    amount.toPlainString(),
                    turn.customer().bankAccount(),
                    turn.random().nextLong());
        }
    }

    private static void cancel(Turn turn) {
        turn.world().guard("bank.cancel", () -> withdraw(turn));
        turn.any(
                        turn.read(
                                        "private/get_withdrawals",
                                        "'currency': '%s', 'count': 2",
                                        turn.world().setup().currency())
                                .get("data"),
                        _ -> true)
                .ifPresent(withdrawal -> turn.call("private/cancel_withdrawal", "'id': %s", withdrawal.get("id")));
    }

    private static void confirm(Turn turn) {
        turn.any(turn.read("private/records.get_statements", "").get("dates"), _ -> true)
                .ifPresent(date -> turn.call("private/records.confirm_statement", "'date': %s", date));
    }

    private static void issuePapers(Turn turn) {
        String request = "'month': '%s', 'buyer': {'name': '%s %s'}, 'correct': true"
                .formatted(lastMonth(turn), turn.customer(), turn.pick(List.of("Ltd", "Inc")));
        turn.call(
                "private/records.issue_papers",
                "%s, 'currency': '%s'",
                request,
                turn.world().setup().currency());
        turn.call("private/grid.issue_papers", request);
    }

    private static YearMonth lastMonth(Turn turn) {
        return YearMonth.from(turn.world().today()).minusMonths(1);
    }

    @Override
    public List<String> otherMethods() {
        return List.of("private/calx.set_allowance");
    }

    @Override
    public Map<String, String> uncalledMethods() {
        String sweep = "a sweep needs a second operator, and the venue has one";
        Map<String, String> reasons = new TreeMap<>(Map.of(
                "private/records.propose_sweep",
                sweep,
                "private/records.approve_sweep",
                sweep,
                "private/records.cancel_sweep",
                sweep,
                "private/records.explain_bank_item",
                "the simulated bank has no charges and pays no interest"));
        Stream.of("release", "retry", "give_up", "resolve", "set_route")
                .forEach(name -> reasons.put(
                        "private/treasury." + name,
                        "calx init enables no treasury, so the operator instructs the bank"));
        Stream.of("add_destination", "remove_destination", "withdraw", "lock", "claim", "halt", "resume")
                .forEach(name -> reasons.put("private/bridge." + name, NO_CHAIN));
        reasons.put(
                "private/submit_transfer_between_subaccounts",
                "no simulated customer is a clearing member with subaccounts");
        reasons.put("public/bridge.add_signature", NO_CHAIN);
        reasons.put("private/consortium.acknowledge_fixings", NO_CHAIN);
        return reasons;
    }
}
