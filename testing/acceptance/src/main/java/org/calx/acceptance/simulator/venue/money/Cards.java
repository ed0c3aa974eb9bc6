package org.calx.acceptance.simulator.venue.money;

import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.internal.env.Environment;
import org.calx.testkit.service.StripeStandIn;
import tools.jackson.databind.JsonNode;

/** Customers who pay by card, at two of three venues. The stand-in for Stripe is outside the venue, and forgets nothing. */
final class Cards {
    static final int ACCOUNT_ID = 900;
    static final BigDecimal FLOAT = BigDecimal.valueOf(100_000);

    static final BigDecimal MONTHLY_CAP = BigDecimal.valueOf(300);

    private static final int PORT = 11_443;
    private static final Duration CHECKOUT_WAIT = Duration.ofSeconds(2);
    private static final int MAX_GRANT_DAYS = 3;
    private static final int MAX_DISPUTE_HOURS = 40;

    /** A checkout that was paid. */
    record Payment(Customer payer, String intentId, long cents) {}

    private final List<Payment> payments = new ArrayList<>();
    private final Set<Payment> disputed = new HashSet<>();
    private final Set<Payment> chargedBack = new HashSet<>();
    private final Set<Payment> reported = new HashSet<>();
    private final List<GrantCheck.Grant> grants = new ArrayList<>();
    private boolean isEnabled;
    private StripeStandIn stripe;

    void configure(Setup setup) {
        isEnabled = setup.random("cards").nextInt(3) > 0;
        if (isEnabled) {
            try {
                setup.addSetting("services.grid.cards { "
                        + StripeStandIn.config(setup.scratch(), ACCOUNT_ID, "http://127.0.0.1:" + PORT) + " }");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    Optional<Check> open(World world, Ledger ledger, Differences differences) {
        if (!isEnabled) {
            return Optional.empty();
        }
        stripe = world.venue().run(() -> {
            try {
                return new StripeStandIn(Environment.clock(), PORT);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (world.setup().random("webhooks").nextBoolean()) {
            stripe.sendWebhooksTo(URI.create(world.venue().url() + "/hooks/stripe"));
        }
        world.operate(
                        "deposit",
                        "--account",
                        ACCOUNT_ID,
                        "--amount",
                        FLOAT,
                        "--currency",
                        world.setup().currency())
                .orThrow();
        return Optional.of(new CardCheck(
                world,
                ledger,
                differences,
                stripe,
                payments,
                chargedBack,
                reported,
                new ArrayList<>(),
                new GrantCheck(world, grants)));
    }

    List<Action> actions() {
        return List.of(
                action("card.pay", 0.7, this::pay, "private/grid.pay_by_card").basic(),
                action("card.grant", 0.5, this::grant, "private/grid.grant_credit"),
                action("card.top-up", 0.2, asPayer(this::topUp), "private/grid.set_top_up", "private/grid.remove_card"),
                action("card.refund", 0.2, asPayer(this::refund), "private/grid.refund_card_credit"),
                action("card.warning", 0.1, this::warn, "private/grid.decide_fraud_warning"),
                action("card.trouble", 0.2, this::disturb),
                action("card.chargeback", 0.1, this::chargeBack, "private/grid.write_off_card_debt"));
    }

    private Action action(String name, double perDay, Consumer<Turn> body, String... methods) {
        return Action.of(
                name,
                perDay,
                turn -> {
                    if (isEnabled) {
                        body.accept(turn);
                    }
                },
                methods);
    }

    private Consumer<Turn> asPayer(Consumer<Turn> body) {
        return turn -> turn.any(payments)
                .map(Payment::payer)
                .filter(Customer::isPresent)
                .map(turn::as)
                .ifPresent(body);
    }

    private void pay(Turn turn) {
        Turn payer = turn.as(turn.other().orElse(turn.customer()));
        BigDecimal amount = turn.amount(10, 400);
        JsonNode id = payer.call(
                        "private/grid.pay_by_card",
                        "'request_id': 'card%x', 'amount': %s, 'save_card': %b",
                        turn.random().nextLong(),
                        amount,
                        turn.chance(0.7))
                .get("payment_id");
        turn.world().venue().runFor(CHECKOUT_WAIT);
        turn.any(
                        payer.read("private/grid.get_card_payments", "").get("payments"),
                        where("payment_id", id).and(where("state", "open")))
                .filter(_ -> turn.chance(0.9))
                .ifPresent(open -> atStripe(
                        turn,
                        payer.customer() + " pays " + amount,
                        () -> payments.add(new Payment(
                                payer.customer(),
                                stripe.pay(open.get("url").asString()),
                                amount.unscaledValue().longValue()))));
    }

    /** The operator gives trial credit for a few days, or takes it back. */
    private void grant(Turn turn) {
        Customer customer = turn.other().orElse(turn.customer());
        BigDecimal amount = turn.chance(0.1) ? BigDecimal.ZERO : turn.amount(10, 400);
        int days = 1 + turn.random().nextInt(MAX_GRANT_DAYS);
        // A call without an answer ends the action, but may have taken effect.
        grants.add(new GrantCheck.Grant(customer, amount, turn.world().now().plus(Duration.ofDays(days))));
        turn.world()
                .staff()
                .call(
                        "private/grid.grant_credit",
                        "'request_id': 'grant%x', 'account_id': %d, 'amount': %s, 'days': %d",
                        turn.random().nextLong(),
                        customer.accountId(),
                        amount,
                        days);
    }

    private void topUp(Turn turn) {
        if (turn.chance(0.25)) {
            turn.call("private/grid.remove_card", "");
            return;
        }
        stripe.declineWith(turn.chance(0.2) ? "insufficient_funds" : null);
        stripe.loseAnswerTo(turn.chance(0.3) ? "confirm" : null);
        turn.call(
                "private/grid.set_top_up",
                "'rule': {'threshold': %s, 'amount': %s, 'monthly_cap': %s}",
                turn.amount(20, 200),
                turn.amount(50, 150),
                MONTHLY_CAP);
    }

    private void refund(Turn turn) {
        stripe.loseAnswerTo(turn.chance(0.3) ? "refunds" : null);
        turn.call(
                "private/grid.refund_card_credit",
                "'request_id': 'refund%x'%s",
                turn.random().nextLong(),
                turn.chance(0.3) ? "" : ", 'amount': " + turn.amount(1, 50));
    }

    private void disturb(Turn turn) {
        turn.any(stripe.events())
                .ifPresent(event -> atStripe(turn, "an old event is sent again", () -> stripe.sendWebhook(event)));
        if (turn.chance(0.5)) {
            turn.any(payments.stream()
                            .filter(each -> stripe.refunded(each.intentId) > 0 && each.payer.isPresent())
                            .toList())
                    .ifPresent(payment -> atStripe(
                            turn, "a refund of " + payment + " fails", () -> stripe.failRefund(payment.intentId)));
        } else {
            atStripe(turn, "the API is down", () -> stripe.setDown(true));
            turn.world().later(Duration.ofHours(1), "Stripe's return", () -> stripe.setDown(false));
        }
    }

    private void chargeBack(Turn turn) {
        turn.any(payments)
                .filter(payment ->
                        stripe.refunded(payment.intentId) == 0 && !payment.payer.hasLeft() && disputed.add(payment))
                .ifPresent(payment -> {
                    dispute(turn, payment, "needs_response");
                    turn.world()
                            .later(
                                    Duration.ofDays(1),
                                    "chargeback",
                                    () -> dispute(turn, payment, turn.pick(List.of("won", "lost"))));
                    turn.world().later(Duration.ofHours(MAX_DISPUTE_HOURS), "write-off", () -> turn.world()
                            .staff()
                            .call("private/grid.write_off_card_debt", "'account_id': %d", payment.payer.accountId()));
                });
    }

    private void dispute(Turn turn, Payment payment, String status) {
        atStripe(
                turn,
                "the dispute of " + payment + " is " + status,
                () -> stripe.dispute(payment.intentId, payment.cents, status));
        if ("won".equals(status)) {
            chargedBack.remove(payment);
        } else {
            chargedBack.add(payment);
        }
    }

    /** The card's bank reports a payment. A day later the operator refunds or dismisses all that are reported. */
    private void warn(Turn turn) {
        turn.any(payments)
                .ifPresent(payment -> atStripe(turn, payment + " is reported as fraud", () -> {
                    reported.add(payment);
                    stripe.warnOfFraud(payment.intentId);
                }));
        turn.world().later(Duration.ofDays(1), "fraud warnings", () -> turn.world()
                .staff()
                .read("private/grid.get_card_cases", "")
                .valueStream()
                .filter(where("kind", "fraud_warning"))
                .forEach(warning -> turn.world()
                        .staff()
                        .call(
                                "private/grid.decide_fraud_warning",
                                "'payment_id': %s, 'refund': %b",
                                warning.get("payment_id"),
                                turn.chance(0.5))));
    }

    /** Runs on a simulated thread, because Stripe reads the clock and sends webhooks. */
    private static void atStripe(Turn turn, String note, Runnable work) {
        turn.world().note("at Stripe, " + note);
        turn.world().venue().run(() -> {
            work.run();
            return null;
        });
    }
}
