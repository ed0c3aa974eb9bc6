package org.calx.supervision.surveillance;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.model.CancelReason;
import org.calx.model.Side;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Facts;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** Evaluates the armed rules on each order, amendment, cancellation and fill. */
final class OwnRules implements Conduct, Stateful {
    private final Watch watch;
    private final Profiles profiles;
    private final Map<Facts.RuleSet, CelRule> rules = new LinkedHashMap<>();

    OwnRules(Watch watch, Profiles profiles) {
        this.watch = watch;
        this.profiles = profiles;
    }

    @Override
    public void saw(Record event) {
        if (event instanceof Facts.RuleSet e) {
            rules.keySet().removeIf(armed -> armed.name().equals(e.name()));
            if (!e.expression().isEmpty()) {
                rules.put(e, new CelRule(e.expression()));
            }
        }
    }

    @Override
    public void entered(Order order) {
        check("order", order, order.priceTicks, order.quantityLots);
    }

    @Override
    public void amended(Order order, long priceTicks, long remainingLots) {
        check("amend", order, priceTicks, remainingLots);
    }

    @Override
    public void cancelled(Order order, CancelReason reason) {
        if (Watch.isVoluntary(reason)) {
            check("cancel", order, order.priceTicks, order.remainingLots);
        }
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        check("fill", buy);
        check("fill", sell);
    }

    private void check(String event, Order order, long priceTicks, long lots) {
        if (!rules.isEmpty()) {
            check(
                    event,
                    new Fill(
                            order.book,
                            order.accountId,
                            order.groupId,
                            order.side,
                            priceTicks,
                            lots,
                            order.id,
                            order,
                            false,
                            0,
                            watch.market.nowNs()));
        }
    }

    private void check(String event, Fill act) {
        if (rules.isEmpty()) {
            return;
        }
        Book book = act.book();
        Map<String, Object> variables = new HashMap<>(64);
        variables.put("event", event);
        variables.put("side", act.side() == Side.BUY ? "buy" : "sell");
        variables.put("symbol", book.spec.symbol());
        variables.put("product", book.product.code());
        variables.put("phase", watch.market.phase(book).name().toLowerCase(Locale.ROOT));
        variables.put("account", (long) act.accountId());
        variables.put("group", (long) act.groupId());
        variables.put("lots", act.lots());
        variables.put("position", book.groupPosition(act.groupId()));
        variables.put("open_interest", book.openInterestLots);
        variables.put("age_ms", act.order() == null ? 0 : (act.timeNs() - act.order().enteredNs) / 1_000_000);
        variables.put("price", act.priceTicks() * book.product.tickMicros() / 1e6);
        variables.put("mark", book.markMicros / 1e6);
        long[] profile = profiles.of(act.groupId());
        Stream.of(Measure.values()).forEach(measure -> variables.put(measure.key(), profile[measure.ordinal()]));
        rules.forEach((rule, condition) -> {
            if (condition.holds(variables)) {
                watch.raise(
                        "cel:" + rule.name(),
                        act.groupId(),
                        book,
                        List.of(act.orderId()),
                        "On %s: %s",
                        event,
                        rule.expression());
            }
        });
    }

    @Override
    public void transfer(StateTransfer state) {
        List<Facts.RuleSet> armed = state.plain(List.copyOf(rules.keySet()));
        if (state.isRestoring()) {
            armed.forEach(this::saw);
        }
    }
}
