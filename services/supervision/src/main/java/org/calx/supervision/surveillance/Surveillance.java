package org.calx.supervision.surveillance;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.model.CancelReason;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.Market;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/**
 * All rules over one business date. The next date starts a new instance from {@link #carry}, which bounds memory and lets
 * a backtest begin at any date with exactly the state that the live run had.
 */
public final class Surveillance implements Conduct, Stateful {
    private final Market market = new Market(this);
    private final Map<Threshold, Double> thresholds;
    private final Consumer<Alert> alerts;
    private final Profiles profiles = new Profiles(market);
    private final Watch watch;
    private final Bulletin bulletin;
    private final SelfTrades selfTrades;
    private final Conduct[] rules;

    /** The rules that look at every event. Most do not, and an order has seven events. */
    private final transient Conduct[] eventRules;

    /** Starts a date. @param carry the state at its start; empty for a new venue */
    public Surveillance(Map<Threshold, Double> thresholds, List<Record> carry, Consumer<Alert> alerts) {
        this.thresholds = thresholds;
        this.alerts = alerts;
        watch = new Watch(market, thresholds, alerts);
        bulletin = new Bulletin(watch);
        selfTrades = new SelfTrades(watch);
        rules = new Conduct[] {
            profiles,
            new Spoofing(watch, false),
            new Spoofing(watch, true),
            new Layering(watch, false),
            new Layering(watch, true),
            new WashTrades(watch),
            selfTrades,
            new Marking(watch),
            new PumpAndDump(watch),
            new FrontRunning(watch),
            new OrderTraffic(watch),
            new Sizes(watch),
            new OwnRules(watch, profiles),
            bulletin
        };
        eventRules = Stream.of(rules).filter(Surveillance::seesEvents).toArray(Conduct[]::new);
        carry.forEach(event -> market.apply(0, event));
    }

    private static boolean seesEvents(Conduct rule) {
        return Stream.of(rule.getClass().getMethods())
                .anyMatch(method -> "saw".equals(method.getName()) && !method.isDefault());
    }

    /** Applies an event. @return this, or a new instance if the event has begun another business date */
    public Surveillance apply(long timeNs, Record event) {
        int day = market.day();
        market.apply(timeNs, event);
        return market.day() == day ? this : new Surveillance(thresholds, carry(), alerts);
    }

    /** What the next business date starts from: the market, and the little that rules remember for longer than a day. */
    public List<Record> carry() {
        return Stream.<Record>concat(selfTrades.carry().stream(), market.carry().stream())
                .toList();
    }

    /** The market after the events so far. */
    public Market market() {
        return market;
    }

    /** The day's public figures so far. */
    public List<Bulletin.Line> bulletin() {
        return bulletin.lines();
    }

    /** The day's counts by control group, in the order of {@link Measure}. */
    public Map<Integer, long[]> profiles() {
        return new TreeMap<>(profiles.byGroup);
    }

    @Override
    public void entered(Order order) {
        for (Conduct rule : rules) {
            rule.entered(order);
        }
    }

    @Override
    public void rested(Order order) {
        for (Conduct rule : rules) {
            rule.rested(order);
        }
    }

    @Override
    public void left(Order order) {
        for (Conduct rule : rules) {
            rule.left(order);
        }
    }

    @Override
    public void amended(Order order, long priceTicks, long remainingLots) {
        for (Conduct rule : rules) {
            rule.amended(order, priceTicks, remainingLots);
        }
    }

    @Override
    public void cancelled(Order order, CancelReason reason) {
        for (Conduct rule : rules) {
            rule.cancelled(order, reason);
        }
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        for (Conduct rule : rules) {
            rule.traded(buy, sell, onBook);
        }
    }

    @Override
    public void saw(Record event) {
        for (Conduct rule : eventRules) {
            rule.saw(event);
        }
    }

    @Override
    public void transfer(StateTransfer state) {
        state.into(market);
        state.into(watch);
        for (Conduct rule : rules) {
            state.into((Stateful) rule);
        }
    }
}
