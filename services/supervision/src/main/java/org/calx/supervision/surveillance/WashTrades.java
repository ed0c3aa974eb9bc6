package org.calx.supervision.surveillance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** Trades without a change of owner: inside a group, round a ring of up to four groups, or to pass money to one counterparty. */
final class WashTrades implements Conduct, Stateful {
    private static final int MAX_RING = 4;
    private static final int MAX_LINKS = 64;
    private static final double SIZE_TOLERANCE = 0.15;
    private static final double RING_VOLUME_SHARE = 0.5;
    private static final double OFF_MARK = 0.03;
    private static final int OFF_MARK_TICKS = 8;

    /** A busy day has more chance rings than fit into memory, and few of them come round again. */
    private static final int MAX_TALLIES = 100_000;

    private record Link(Fill buy, Fill sell) {}

    private static final class Tally implements Stateful {
        final Evidence evidence = new Evidence();
        long lots;
        double loss;

        @Override
        public void transfer(StateTransfer state) {
            state.into(evidence);
            lots = state.of(lots);
            loss = state.of(loss);
        }
    }

    private final Watch watch;
    private final Long2LongHashMap volumes = new Long2LongHashMap(-1);
    private final Long2ObjectHashMap<Deque<Link>> sales = new Long2ObjectHashMap<>();
    /** The least recently counted first. */
    private final SequencedMap<List<Object>, Tally> tallies = new LinkedHashMap<>();

    WashTrades(Watch watch) {
        this.watch = watch;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        volumes.merge(Watch.key(buy.groupId(), buy.book().id()), buy.lots(), Long::sum);
        volumes.merge(Watch.key(sell.groupId(), buy.book().id()), buy.lots(), Long::sum);
        Link link = new Link(buy, sell);
        if (buy.groupId() == sell.groupId()) {
            Tally tally = count(List.of("wash", buy.groupId(), buy.book().id()), List.of(link));
            if ((!onBook || tally.evidence.count >= watch.get(Threshold.WASH_TRADES))
                    && !watch.hasRaised("wash_trade", buy.groupId(), buy.book())) {
                watch.raise(
                        "wash_trade",
                        buy.groupId(),
                        buy.book(),
                        tally.evidence.orderIds,
                        "%d trade(s) of %d lots within the group, the last between accounts %d and %d.",
                        tally.evidence.count,
                        tally.lots,
                        buy.accountId(),
                        sell.accountId());
            }
            return;
        }
        passesMoney(link);
        if (buy.lots() >= watch.get(Threshold.RING_LOTS)) {
            extendRings(link);
        }
    }

    private void extendRings(Link link) {
        List<Link> ring = new ArrayList<>(List.of(link));
        if (closes(ring)) {
            ring.forEach(used -> salesOf(used.sell).remove(used));
            ringClosed(ring);
            return;
        }
        Deque<Link> own = salesOf(link.sell);
        own.addFirst(link);
        while (own.size() > MAX_LINKS / MAX_RING
                || !watch.isRecent(own.getLast().buy.timeNs(), Threshold.RING_SECONDS)) {
            own.removeLast();
        }
    }

    /** Follows the last buyer's earlier sales of a like size and price back to the first seller. */
    private boolean closes(List<Link> ring) {
        Link first = ring.getFirst();
        for (Link next : salesOf(ring.getLast().buy)) {
            if (Math.abs(next.buy.lots() - first.buy.lots()) <= SIZE_TOLERANCE * first.buy.lots()
                    && Math.abs(next.buy.priceTicks() - first.buy.priceTicks())
                            <= watch.market.baseTicks(first.buy.book())
                    && watch.isRecent(next.buy.timeNs(), Threshold.RING_SECONDS)
                    && !hasBuyer(ring, next.buy.groupId())) {
                ring.add(next);
                if (next.buy.groupId() == first.sell.groupId() || ring.size() < MAX_RING && closes(ring)) {
                    return true;
                }
                ring.removeLast();
            }
        }
        return false;
    }

    private static boolean hasBuyer(List<Link> ring, int groupId) {
        for (int i = 0; i < ring.size(); i++) {
            if (ring.get(i).buy.groupId() == groupId) {
                return true;
            }
        }
        return false;
    }

    private void ringClosed(List<Link> ring) {
        Book book = ring.getFirst().buy.book();
        List<Integer> members =
                ring.stream().map(link -> link.buy.groupId()).sorted().toList();
        Tally tally = count(List.of("ring", members, book.id()), ring);
        if (tally.evidence.count >= watch.get(Threshold.RING_ROUNDS)
                && members.stream().allMatch(member -> 2 * tally.lots >= RING_VOLUME_SHARE * volume(member, book))) {
            members.forEach(member -> watch.raise(
                    "wash_ring",
                    member,
                    book,
                    tally.evidence.orderIds,
                    "Groups %s passed %d lots round in %d rounds at unchanged prices.",
                    members,
                    tally.lots,
                    tally.evidence.count));
        }
    }

    private void passesMoney(Link link) {
        Book book = link.buy.book();
        double overpaid = link.buy.priceTicks() - book.markTicks();
        int minTicks = OFF_MARK_TICKS * watch.market.baseTicks(book);
        if (!book.isOutright() || Math.abs(overpaid) < Math.max(minTicks, OFF_MARK * Math.abs(book.markTicks()))) {
            return;
        }
        int loser = (overpaid > 0 ? link.buy : link.sell).groupId();
        int winner = (overpaid > 0 ? link.sell : link.buy).groupId();
        Tally tally = count(List.of("loss", loser, winner, book.id()), List.of(link));
        tally.loss += book.worth(Math.abs(overpaid), link.buy.lots());
        if (tally.evidence.count >= watch.get(Threshold.WASH_TRADES)
                && tally.loss >= watch.get(Threshold.TRANSFER_LOSS)
                && tally.lots >= RING_VOLUME_SHARE * Math.max(volume(loser, book), volume(winner, book))) {
            Stream.of(loser, winner)
                    .forEach(group -> watch.raise(
                            "loss_transfer",
                            group,
                            book,
                            tally.evidence.orderIds,
                            "Group %d lost %.0f %s against the mark to group %d in %d trades.",
                            loser,
                            tally.loss,
                            book.product.currency(),
                            winner,
                            tally.evidence.count));
        }
    }

    private Tally count(List<Object> key, List<Link> links) {
        Tally tally = tallies.computeIfAbsent(key, absent -> new Tally());
        tallies.putLast(key, tally);
        if (tallies.size() > MAX_TALLIES) {
            tallies.pollFirstEntry();
        }
        for (int i = 0; i < links.size(); i++) {
            tally.evidence.add(links.get(i).buy.orderId()).add(links.get(i).sell.orderId());
        }
        tally.evidence.count++;
        tally.lots += links.getFirst().buy.lots();
        return tally;
    }

    private long volume(int groupId, Book book) {
        return volumes.get(Watch.key(groupId, book.id()));
    }

    private Deque<Link> salesOf(Fill party) {
        return sales.computeIfAbsent(Watch.key(party.groupId(), party.book().id()), key -> new ArrayDeque<>(2));
    }

    @Override
    public void transfer(StateTransfer state) {
        state.all(volumes, state::plain);
        state.all(
                sales,
                own -> state.all(
                        own == null ? new ArrayDeque<Link>(2) : own,
                        link -> new Link(
                                Fill.transfer(state, link == null ? null : link.buy),
                                Fill.transfer(state, link == null ? null : link.sell))));
        state.objects(tallies, Tally::new);
    }
}
