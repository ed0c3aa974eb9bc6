package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Deals that both sides secure in full: insurance, metered swaps and exchanges of currencies. */
record Insurers(Board board, Finance finance) {
    static final String FOREIGN = "EUR";

    private static final int TIED_DAYS = 5;

    List<Action> actions() {
        return List.of(
                Finance.action(
                        "policy", 0.3, turn -> insure(holder(turn)), "request_policy", "cancel_policy", "underwrite"),
                Finance.action("swap", 0.2, this::swap, "request_swap", "cancel_swap", "accept_swap"),
                Finance.action(
                        "currency", 0.15, this::exchange, "quote_currency", "cancel_currency_quote", "buy_currency"));
    }

    /** Few customers buy a delivery, so one who does takes half of the steps. */
    private static Turn holder(Turn turn) {
        return Borrowers.inTurn(turn).stream()
                .filter(each -> !rows(PrivateDeals.deliveries(each), "buyer", each.accountId())
                        .isEmpty())
                .findFirst()
                .filter(_ -> turn.chance(0.5))
                .map(turn::as)
                .orElse(turn);
    }

    private void insure(Turn turn) {
        String cover = turn.any(rows(
                        PrivateDeals.deliveries(turn.customer()),
                        "buyer",
                        turn.customer().accountId()))
                .map(delivery -> "'supply': {'delivery_id': %s, 'gpu_hours': %s, 'penalty': 0.5, 'cap': 2}"
                        .formatted(delivery.get("delivery_id"), turn.random().nextInt(1, 200)))
                .orElseGet(() -> "'put': {'index': '%s', 'gpus': %s, 'strike': %s, 'expiry': '%s'}"
                        .formatted(
                                board.model(),
                                turn.random().nextInt(10, 2_000),
                                cents(board.index() * turn.random().nextDouble(0.95, 1.3)),
                                turn.world().today().plusDays(turn.random().nextInt(1, 8))));
        JsonNode policy =
                finance.command(turn, "request_policy", "'terms': {%s}, 'premium': %s", cover, turn.amount(5, 500));
        finance.answer(turn, policy, "cancel_policy", insurer -> finance.act(insurer, "underwrite", policy));
    }

    /** Offers the free cash beyond an amount as the premium of a policy that nobody takes, and that lapses after some days. */
    void tieUpCash(Turn turn, BigDecimal kept) {
        LocalDate lastDate =
                turn.world().setup().firstDate().plusDays(turn.world().setup().days());
        finance.command(
                turn,
                "request_policy",
                "'terms': {'put': {'index': '%s', 'gpus': 1, 'strike': 1, 'expiry': '%s'}}, 'premium': %s",
                board.model(),
                Collections.min(List.of(lastDate, turn.world().today().plusDays(TIED_DAYS))),
                decimal(Finance.read(turn.customer(), "get_account"), "withdrawable")
                        .subtract(kept)
                        .setScale(2, RoundingMode.DOWN));
    }

    private void swap(Turn turn) {
        LocalDate first = turn.world().today().plusDays(1);
        int minHours = turn.random().nextInt(100);
        JsonNode swap = finance.command(
                turn,
                "request_swap",
                "'terms': {'model': '%s', 'side': '%s', 'first_day': '%s', 'last_day': '%s', 'price': %s, 'min_gpu_hours': %d, 'max_gpu_hours': %d, 'cap': %s}",
                board.model(),
                turn.pick(List.of("buy", "sell")),
                first,
                first.plusDays(turn.random().nextInt(5)),
                cents(board.index() * turn.random().nextDouble(0.9, 1.1)),
                minHours,
                minHours + turn.random().nextInt(1, 500),
                turn.amount(0.05, 2));
        finance.answer(turn, swap, "cancel_swap", other -> finance.act(other, "accept_swap", swap));
    }

    /** The buyer brings the euros that the quote implies. */
    private void exchange(Turn dealer) {
        World world = dealer.world();
        BigDecimal amount = dealer.amount(100, 2_000);
        BigDecimal rate = BigDecimal.valueOf(dealer.random().nextInt(800_000, 999_999), 6);
        JsonNode quote = finance.command(
                dealer,
                "quote_currency",
                "'currency': '%s', 'amount': %s, 'price_currency': '%s', 'rate': %s, 'valid_s': 600",
                world.setup().currency(),
                amount.add(amount),
                FOREIGN,
                rate);
        dealer.other()
                .filter(_ -> world.incidents().isHealthy())
                .map(dealer::as)
                .ifPresent(buyer -> {
                    BigDecimal price = amount.multiply(rate).setScale(2, RoundingMode.UP);

                    world.operate(
                            "deposit",
                            "--account",
                            buyer.customer().accountId(),
                            "--amount",
                            price,
                            "--currency",
                            FOREIGN,
                            "--reference",
                            "FX" + dealer.random().nextInt(Integer.MAX_VALUE));
                    buyer.call(
                            "private/calx.set_allowance",
                            "'currency': '%s', 'amount': %s, 'agent_id': %s",
                            FOREIGN,
                            price.add(price),
                            buyer.read("public/finance.get_info", "").get("agent_id"));
                    finance.command(buyer, "buy_currency", "'quote_id': %s, 'amount': %s", quote.get("id"), amount);
                });
        if (dealer.chance(0.5)) {
            finance.act(dealer, "cancel_currency_quote", quote);
        }
    }
}
