package org.calx.supervision.surveillance;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.collections.LongHashSet;
import org.calx.model.CancelReason;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Market;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** What the rules of one day share: the market, the thresholds and the way to raise an alert. */
final class Watch implements Stateful {
    static final long SECOND_NS = 1_000_000_000L;

    /** A maker with equal limits on both sides exceeds this only while its sides differ by less than the same factor. */
    private static final int MAX_QUOTES_PER_POSITION = 3;

    final Market market;
    private final Map<Threshold, Double> thresholds;
    private final Consumer<Alert> alerts;
    private final Set<List<Object>> raised = new HashSet<>();

    /** The same by rule, as far as {@link #raise} has met them. */
    private final transient Map<String, LongHashSet> raisedKeys = new HashMap<>();

    Watch(Market market, Map<Threshold, Double> thresholds, Consumer<Alert> alerts) {
        this.market = market;
        this.thresholds = thresholds;
        this.alerts = alerts;
    }

    double get(Threshold threshold) {
        // A store of an older release lacks the newer ones.
        Double value = thresholds.get(threshold);
        return value == null ? threshold.byDefault() : value;
    }

    /** Whether this time is at most a threshold's seconds ago. */
    boolean isRecent(long timeNs, Threshold seconds) {
        return market.nowNs() - timeNs <= get(seconds) * SECOND_NS;
    }

    /** Whether {@link #raise} is known to ignore an alert. A rule that stays broken asks first, so as not to describe it for each order. */
    boolean hasRaised(String rule, int groupId, Book book) {
        LongHashSet keys = raisedKeys.get(rule);
        return keys != null && keys.contains(key(groupId, book.id()));
    }

    void raise(String rule, int groupId, Book book, Collection<Long> orderIds, String summary, Object... values) {
        if (raisedKeys.computeIfAbsent(rule, _ -> new LongHashSet()).add(key(groupId, book.id()))
                && raised.add(List.of(rule, groupId, book.id()))) {
            alerts.accept(new Alert(
                    rule,
                    market.day(),
                    market.nowNs(),
                    groupId,
                    book.spec.symbol(),
                    String.format(Locale.ROOT, summary, values),
                    orderIds.stream().filter(id -> id != 0).distinct().toList()));
        }
    }

    /** Two ids as one key. The odd factor keeps keys distinct, and spreads them over a hash table. */
    static long key(int groupId, int subjectId) {
        return ((long) groupId << Integer.SIZE | subjectId & 0xffff_ffffL) * 0x9E37_79B9_7F4A_7C15L;
    }

    /** Whether a quote is one with which its maker trades back, so that its side is the larger one for an honest reason. */
    static boolean isBackedByPosition(Order order) {
        if (!order.isQuote()) {
            return false;
        }
        long closableLots = -order.side.sign() * order.book.groupPosition(order.groupId);
        return closableLots > 0
                && order.book.depth(order.side, Integer.MAX_VALUE, own -> own.groupId == order.groupId)
                        <= MAX_QUOTES_PER_POSITION * closableLots;
    }

    /** Whether the owner chose to cancel, rather than a protection, a disconnect or the venue. */
    static boolean isVoluntary(CancelReason reason) {
        return reason == CancelReason.REQUESTED || reason == CancelReason.MASS_CANCEL;
    }

    @Override
    public void transfer(StateTransfer state) {
        state.all(raised, state::plain);
    }
}
