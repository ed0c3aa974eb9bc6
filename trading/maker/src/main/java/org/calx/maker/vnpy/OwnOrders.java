package org.calx.maker.vnpy;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.calx.connect.internal.vnpy.Message;
import org.calx.connect.internal.vnpy.SidecarAdapter;
import org.calx.maker.Notices;
import org.calx.maker.Picture.Quote;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.ReplyTimes;
import org.calx.maker.port.RejectBackoff;
import org.calx.maker.port.Tap;
import org.calx.maker.port.Throttle;
import org.calx.model.Side;

/**
 * The maker's orders, at most one on each side. vn.py cannot amend, so a quote that changes is cancelled, and a later cycle places the new one
 * once the old one's fills are known.
 */
final class OwnOrders {
    /** Market data may show an order for a while after its end. */
    private static final long ECHO_NS = 2_000_000_000L;

    private record Slot(int instrumentId, Side side) {}

    private static final class Order {
        private long ref;
        private Listed listed;
        private Side side;
        /** As the maker wanted it, before any rounding. */
        private long priceMicros;

        private long openLots;
        private long sentNs;
        private boolean isImmediate;
        private boolean isWorking;
        private boolean isCancelling;
    }

    final ReplyTimes replies = new ReplyTimes();
    final ProtectionMirror protection = new ProtectionMirror();

    private final SidecarAdapter venue;
    private final Throttle throttle;
    private final Notices notices;
    private final RejectBackoff<Slot> backoff;
    private final Map<Long, Order> byRef = new TreeMap<>();
    private final Map<Slot, Order> bySlot = new HashMap<>();
    private final Map<Listed, Long> endedNs = new HashMap<>();
    private long lastRef;
    private long nowNs;

    OwnOrders(SidecarAdapter venue, Throttle throttle, Notices notices, Tap tap) {
        this.venue = venue;
        this.throttle = throttle;
        this.notices = notices;
        backoff = new RejectBackoff<>(tap);
    }

    void setTime(long newNowNs) {
        nowNs = newNowNs;
        replies.setTime(nowNs);
        protection.setTime(nowNs);
    }

    Quote quoted(int instrumentId, Side side) {
        Slot slot = new Slot(instrumentId, side);
        Order order = bySlot.get(slot);
        if (order == null) {
            return backoff.isDelayed(slot, nowNs) ? new Quote(0, 0, 0, true) : Quote.NONE;
        }
        if (order.isImmediate || !order.isWorking || order.openLots <= 0) {
            return new Quote(0, 0, 0, true);
        }
        return new Quote(order.ref, order.priceMicros / order.listed.tickMicros(), order.openLots, order.isCancelling);
    }

    void quote(Listed listed, Side side, long priceTicks, long lots) {
        Quote own = quoted(listed.id(), side);
        if (!venue.isReady() || own.isBusy()) {
            return;
        }
        if (own.lots() > 0) {
            if (own.lots() != lots || own.priceTicks() != priceTicks) {
                change(byRef.get(own.orderId()), priceTicks * listed.tickMicros(), lots);
            }
        } else if (lots > 0 && listed.pace.allowsQuote(nowNs)) {
            place(listed, side, priceTicks, lots);
        }
    }

    /** A quote that offers more than the maker now wants is cancelled whatever the budget. */
    private void change(Order order, long priceMicros, long lots) {
        CancelPace pace = order.listed.pace;
        long ageNs = nowNs - order.sentNs;
        boolean isOvertaken = lots > 0
                && (order.side == Side.BUY ? priceMicros < order.priceMicros : priceMicros > order.priceMicros);
        if ((isOvertaken || lots < order.openLots || pace.allowsImprovement(ageNs, nowNs))
                && throttle.tryAcquireUrgent(nowNs)) {
            pace.onCancel(isOvertaken, ageNs, nowNs);
            cancel(order);
        }
    }

    private void place(Listed listed, Side side, long wantedTicks, long lots) {
        long cushionTicks = listed.pace.cushionTicks();
        // A cheap option's bid stays above zero.
        long priceTicks = side == Side.BUY
                ? wantedTicks - Math.clamp(wantedTicks / 2, 0, cushionTicks)
                : wantedTicks + cushionTicks;
        if (crosses(listed, side, listed.priceMicros(side, priceTicks))) {
            backoff.onRejected(new Slot(listed.id(), side), nowNs);
        } else if (!meetsOwn(listed, side, priceTicks) && throttle.tryAcquire(nowNs)) {
            if (cushionTicks > 0) {
                notices.add(
                        "cushion",
                        "quotes are wider, as in " + listed.symbol()
                                + ", so that cancels-per-day lasts until the close");
            }
            listed.pace.onQuote(nowNs);
            send(listed, side, priceTicks, lots, false);
        }
    }

    /** Withdraws the orders in some contracts. */
    void cancelIn(Predicate<Listed> contracts) {
        byRef.values().stream().filter(order -> contracts.test(order.listed)).forEach(this::cancel);
    }

    /** Whether an immediate order in a contract has not ended. */
    boolean isTaking(Listed listed) {
        return byRef.values().stream().anyMatch(order -> order.isImmediate && order.listed == listed);
    }

    /** vn.py has no post-only order, so the last tick has to do. */
    private boolean crosses(Listed listed, Side side, long priceMicros) {
        long best = listed.bestMicros(side.opposite());
        return best > 0 && (side == Side.BUY ? priceMicros >= best : priceMicros <= best);
    }

    private boolean meetsOwn(Listed listed, Side side, long priceTicks) {
        Order other = bySlot.get(new Slot(listed.id(), side.opposite()));
        long priceMicros = priceTicks * listed.tickMicros();
        return other != null
                && (side == Side.BUY ? priceMicros >= other.priceMicros : priceMicros <= other.priceMicros);
    }

    void take(Listed listed, Side side, long limitTicks, long lots) {
        boolean isFree = !bySlot.containsKey(new Slot(listed.id(), side)) && !meetsOwn(listed, side, limitTicks);
        if (venue.isReady() && isFree && throttle.tryAcquireUrgent(nowNs)) {
            send(listed, side, limitTicks, lots, true);
        }
    }

    private void send(Listed listed, Side side, long priceTicks, long lots, boolean isImmediate) {
        Order order = new Order();
        order.ref = ++lastRef;
        order.listed = listed;
        order.side = side;
        order.priceMicros = priceTicks * listed.tickMicros();
        order.openLots = lots;
        order.sentNs = nowNs;
        order.isImmediate = isImmediate;
        byRef.put(order.ref, order);
        bySlot.put(new Slot(listed.id(), side), order);
        replies.sent(order.ref);
        venue.order(
                order.ref, listed.symbol(), side == Side.BUY, listed.priceMicros(side, priceTicks), lots, isImmediate);
    }

    private void cancel(Order order) {
        if (!order.isCancelling) {
            order.isCancelling = true;
            replies.sent(order.ref);
            venue.cancel(order.ref);
        }
    }

    /** The sidecar spaces these cancels. */
    void cancelAll() {
        byRef.values().forEach(this::cancel);
    }

    void onFill(Message.Fill fill) {
        Order order = byRef.get(fill.ref());
        if (order != null) {
            long signedLots = order.side == Side.BUY ? fill.lots() : -fill.lots();
            order.openLots -= fill.lots();
            order.listed.fill(signedLots, fill.priceMicros());
            order.listed.takenLots += order.isImmediate ? fill.lots() : 0;
            long priceTicks = fill.priceMicros() / order.listed.tickMicros();
            protection.onFill(order.listed.id(), signedLots, priceTicks, !order.isImmediate);
        }
    }

    /** Books a position's change during an outage as a fill of the open order on that side, at its limit. */
    void onMissedFill(Listed listed, long signedLots) {
        if (bySlot.get(new Slot(listed.id(), signedLots > 0 ? Side.BUY : Side.SELL)) instanceof Order order) {
            listed.fill(Long.signum(signedLots) * Math.min(Math.abs(signedLots), order.openLots), order.priceMicros);
        }
    }

    void onReport(Message.Report report) {
        Order order = byRef.get(report.ref());
        if (order == null || report.state() == Message.State.PENDING) {
            return;
        }
        if (report.state() == Message.State.WORKING) {
            order.isWorking = true;
            if (!order.isCancelling) {
                replies.answered(order.ref);
            }
            return;
        }
        Slot slot = new Slot(order.listed.id(), order.side);
        byRef.remove(order.ref);
        bySlot.remove(slot);
        replies.answered(order.ref);
        endedNs.put(order.listed, nowNs);
        // CTP reports some of the exchange's rejections as cancels.
        boolean isUnasked = !order.isImmediate && !order.isCancelling && order.openLots > 0;
        if (report.state() == Message.State.REJECTED || isUnasked) {
            String reason = report.reason().isEmpty() ? "cancelled by the venue" : report.reason();
            notices.add(reason, order.side + " " + order.listed.symbol() + ": " + reason);
            protection.onRejected(order.listed.id(), order.side, reason);
            backoff.onRejected(slot, nowNs);
        } else {
            backoff.onAccepted(slot);
        }
    }

    /** A new sidecar has cancelled whatever the last one left. */
    void clear() {
        byRef.keySet().forEach(replies::answered);
        byRef.clear();
        bySlot.clear();
    }

    boolean isEmpty() {
        return byRef.isEmpty();
    }

    /** Whether the best bid and offer are certainly those of others. */
    boolean areOthersBest(Listed listed) {
        for (Side side : Side.values()) {
            Order order = bySlot.get(new Slot(listed.id(), side));
            if (order != null && order.priceMicros == listed.bestMicros(side)) {
                return false;
            }
        }
        return !endedNs.containsKey(listed) || nowNs - endedNs.get(listed) >= ECHO_NS;
    }
}
