package org.calx.acceptance.simulator.venue.market;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.app.Main;
import org.calx.model.Side;
import org.calx.view.OrderView;

/** Two firms that run {@code calx maker} with only an API key, in futures and in options, and use their accounts meanwhile. */
final class KeyMakers implements Check {
    private static final BigDecimal CAPITAL = BigDecimal.valueOf(20_000_000);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String BY_OWNER = ", 'label': '" + MakerWatch.OWNERS_LABEL + "'";
    private static final int SWEPT_QUOTES = 8;
    private static final int LOSING_LOTS = 100;

    private final Board board;
    private final List<MakerWatch> makers = new ArrayList<>();
    private World world;
    private Customer taker;

    KeyMakers(Board board) {
        this.board = board;
    }

    List<Action> actions() {
        return List.of(
                action("deposit", 1, (turn, maker) -> world.bank().deposit(maker.owner, turn.amount(50_000, 500_000))),
                action("withdraw", 2, this::withdraw),
                action("restart", 2, this::restart),
                action("order", 2, this::order),
                action("sweep", 2, this::sweep),
                action("lose", 0.5, this::lose));
    }

    private Action action(String verb, double perDay, BiConsumer<Turn, MakerWatch> body) {
        return board.inSession("makers." + verb, perDay, turn -> {
                    world = turn.world();
                    if (makers.isEmpty() && world.incidents().isHealthy()) {
                        taker = open("sweeper");
                        start(true);
                        if (!board.names(each -> Fields.is(each, "kind", "option"))
                                .isEmpty()) {
                            start(false);
                        }
                    }
                    for (MakerWatch maker : makers) {
                        maker.judge();
                        world.guard("makers." + verb, () -> body.accept(turn.as(maker.owner), maker));
                        maker.judge();
                    }
                })
                .onRequest();
    }

    private Customer open(String name) {
        Customer customer = world.openAccount(name + world.allCustomers().size(), Set.of());
        customer.standAside();
        world.bank().deposit(customer, CAPITAL);
        return customer;
    }

    private void start(boolean quotesFutures) {
        Customer owner = open(quotesFutures ? "futures-maker" : "options-maker");
        Path file = world.setup().write(owner + ".conf", """
                venue { type = deribit, url = "%s/ws/api/v2", key = "%s", secret = "%s" }
                products = [%s], ops = "127.0.0.1:0", pace = 500ms, recordings = %s
                futures.on = %s, protection.lots = %s, limits.loss.most = %s, limits.position.most = %s
                """.formatted(
                        world.venue().url().replace("http", "ws"),
                        owner.clientId(),
                        owner.secret(),
                        board.model(),
                        owner,
                        quotesFutures,
                        MakerWatch.PROTECTED_LOTS,
                        MakerWatch.MAX_LOSS,
                        MakerWatch.MAX_POSITION_LOTS));
        world.venue().parts().add(owner.name(), POLL, () -> Main.execute("maker", "run", "--config", file.toString()));
        makers.add(new MakerWatch(world, board, owner, quotesFutures));
    }

    private void withdraw(Turn turn, MakerWatch maker) {
        turn.call(
                "private/withdraw",
                "'currency': '%s', 'amount': %s, 'address': '%s'",
                world.setup().currency(),
                turn.amount(50_000, 500_000),
                maker.owner.bankAccount());
    }

    /** Kills the maker. Sometimes its owner withdraws before it is back. */
    private void restart(Turn turn, MakerWatch maker) {
        world.venue().parts().crash(maker.owner.name());
        world.venue().runFor(POLL);
        if (turn.chance(0.5)) {
            world.guard("withdrawing", () -> withdraw(turn, maker));
        }
        world.venue().parts().start(maker.owner.name());
    }

    /** The owner trades more than the protection allows inside the maker's spread, and back again. */
    private void order(Turn turn, MakerWatch maker) {
        turn.any(maker.quotes(Side.BUY)).ifPresent(bid -> {
            BigDecimal price = price(bid).add(BigDecimal.valueOf(1, 2));
            cross(turn, bid.instrument.spec.symbol(), MakerWatch.PROTECTED_LOTS, price);
            cross(turn, bid.instrument.spec.symbol(), -MakerWatch.PROTECTED_LOTS, price);
        });
    }

    private void cross(Turn turn, String name, int lots, BigDecimal price) {
        Board.order(turn, name, lots, price, Board.FOR_THE_DAY + BY_OWNER);
        try {
            Board.order(turn.as(taker), name, -lots, price, Board.IMMEDIATE);
        } finally {
            turn.call("private/cancel_by_label", "'label': '%s'", MakerWatch.OWNERS_LABEL);
        }
    }

    /** Takes many quotes of one side before the maker can react. */
    private void sweep(Turn turn, MakerWatch maker) {
        Side side = turn.chance(0.75) ? Side.SELL : Side.BUY;
        for (OrderView quote : maker.quotes(side).stream().limit(SWEPT_QUOTES).toList()) {
            int lots = (int) (-side.sign() * quote.remainingLots());
            Board.order(turn.as(taker), quote.instrument.spec.symbol(), lots, price(quote), Board.IMMEDIATE);
        }
    }

    /** The owner loses in another product. The maker's positions then meet a hostile price, and after that a fair one. */
    private void lose(Turn turn, MakerWatch maker) {
        if (!world.incidents().isHealthy()) {
            return;
        }
        String other = board.months()
                .get(2)
                .replace(board.model(), world.setup().models().getLast());
        BigDecimal low = board.price(other, 0.95);
        cross(turn, other, LOSING_LOTS, board.price(other, 1.05));
        cross(turn, other, -LOSING_LOTS, low);
        maker.judge();
        turn.any(Board.positions(maker.owner)).ifPresent(position -> {
            String name = Fields.text(position, Board.NAME);
            int lots = position.get("size").asInt();
            double hostile = Math.pow(Fields.is(position, "kind", "option") ? 2 : 1.08, -Math.signum(lots));
            for (BigDecimal price : List.of(board.price(name, hostile), board.price(name, 1))) {
                world.guard("offering", () -> Board.against(turn.as(taker), name, -lots, price, maker::judge));
            }
        });
    }

    private static BigDecimal price(OrderView order) {
        return BigDecimal.valueOf(order.priceTicks() * order.instrument.product.spec.tickMicros(), 6);
    }

    @Override
    public void afterRound() {
        makers.forEach(MakerWatch::judge);
    }

    /** Makers run on through a restore, unless it has erased their accounts or their capital. */
    @Override
    public void afterRepair(Incident incident) {
        if (incident.kind() == Incident.Kind.RESTORE) {
            makers.forEach(MakerWatch::onRestore);
            if (makers.stream().anyMatch(maker -> incident.erased(Incident.VENUE, maker.started))) {
                stop();
            }
        }
    }

    void stop() {
        makers.forEach(maker -> world.venue().parts().remove(maker.owner.name()));
        makers.clear();
    }
}
