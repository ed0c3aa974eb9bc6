package org.calx.supervision.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.supervision.market.Facts;
import org.calx.testkit.venue.SmallVenue;

/** The events of a few accounts that trade at random on the real core, with some of supervision's facts between them. */
final class RandomTrading extends SmallVenue {
    private static final int FIRST_ACCOUNT = 11;
    private static final int ACCOUNTS = 5;

    /** @param sequence 0 for a fact */
    record Timed(long sequence, long timeNs, Record event) {}

    private record Entered(int accountId, long orderId) {}

    private final Random random;
    private final List<Entered> entered = new ArrayList<>();

    private RandomTrading(Random random) {
        this.random = random;
    }

    static List<Timed> events(Random random, int days, int commandsPerDay) {
        try (RandomTrading venue = new RandomTrading(random)) {
            for (int account = TRADER_ACCOUNT + 1; account < FIRST_ACCOUNT + ACCOUNTS; account++) {
                venue.done(venue.operator.openAccount(account, "trader " + account));
                venue.done(venue.operator.deposit(account, Currency.USD, 1_000_000_000_000L));
            }
            for (int day = FIRST_DAY; day < FIRST_DAY + days; day++) {
                venue.trade(day, commandsPerDay);
            }
            return venue.withFacts();
        }
    }

    private void trade(int day, int commands) {
        for (int i = 0; i < commands; i++) {
            if (i == commands * 3 / 4) {
                done(operator.setMarketPhase(1, day, MarketPhase.CLOSING));
            }
            command();
        }
        done(operator.setMarketPhase(1, day, MarketPhase.CLOSED));
        done(operator.settleInstrument(1, day));
        done(operator.settleInstrument(2, day));
        done(operator.setMarketPhase(1, day + 1, MarketPhase.OPEN));
    }

    private void command() {
        int choice = entered.isEmpty() ? 9 : random.nextInt(10);
        if (choice < 4) {
            Entered order = entered.remove(Math.max(0, entered.size() - 1 - random.nextInt(8)));
            await(
                    choice == 0
                            ? operator.amendOrder(order.accountId, order.orderId, price(), lots())
                            : operator.cancelOrder(order.accountId, order.orderId));
        } else {
            int account = account();
            CommandOutcome outcome = await(
                    operator.submitOrder(OrderRequest.limit(account, random.nextInt(1, 3), side(), price(), lots())));
            entered.add(new Entered(account, outcome.reference()));
        }
    }

    /** The times are drawn here, so that the seed alone decides them. */
    private List<Timed> withFacts() {
        List<Timed> events = new ArrayList<>();
        long[] nowNs = {1_000_000_000_000_000_000L};
        tell((sequence, _, lastOfCommand, event) -> {
            events.add(new Timed(sequence, nowNs[0], (Record) event));
            nowNs[0] += lastOfCommand ? random.nextLong(200_000_000) : 0;
            if (event instanceof Trade && random.nextInt(20) == 0) {
                events.add(new Timed(0, nowNs[0], fact()));
            }
        });
        return events;
    }

    private Record fact() {
        return switch (random.nextInt(4)) {
            case 0 -> new Facts.GroupSet(account(), account());
            case 1 -> new Facts.RuleSet("rule " + random.nextInt(2), "cancels > fills && lots > 50", "officer");
            default -> new Facts.ClientOrderReceived(account(), account(), INSTRUMENT, side());
        };
    }

    private CommandOutcome await(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        return command.join();
    }

    private int account() {
        return FIRST_ACCOUNT + random.nextInt(ACCOUNTS);
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long price() {
        return random.nextLong(247, 254);
    }

    private long lots() {
        return random.nextInt(5) == 0 ? 60 : 5;
    }
}
