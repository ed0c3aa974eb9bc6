package org.calx.core.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.CollateralOrder.BookLostPayout;
import org.calx.model.GapKind;
import org.calx.model.Privilege;
import org.calx.model.PrivilegeSet;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.model.internal.GapRules;

/** Records the gaps in the venue's history. An outage postpones the core's deadlines, and a loss makes its numbers skip ahead. */
final class GapDesk {
    /** Stands for the sender of a gap of the whole venue, and for all gateways together. */
    private static final int VENUE = 0;

    /** A provider's agent needs this long to reconnect and prepare a lease. */
    private static final long RESTART_NS = 300_000_000_000L;

    private record Gap(long id, GapKind kind, int senderId, long fromNs, long toNs, int lastAccountId) {}

    private final Venue venue;
    private final List<Gap> gaps = new ArrayList<>();
    private final Map<Integer, Long> servicesPresentNs = new TreeMap<>();
    private long gatewaysPresentNs;
    private int lastAccountId;
    private int skippedAccounts;

    GapDesk(Venue venue) {
        this.venue = venue;
    }

    /** Log time of the gateways' last report; 0 on a venue that has had none. */
    long gatewaysPresentNs() {
        return gatewaysPresentNs;
    }

    /** Whether no gateway serves customers, so that their deadlines must wait. */
    boolean isOutage(long nowNs) {
        return gatewaysPresentNs != 0 && nowNs - gatewaysPresentNs > GapRules.MIN_OUTAGE_NS;
    }

    RejectReason reportPresence(Sender sender, long servedNs, long nowNs) {
        if (!mayReport(sender)) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (servedNs < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        int senderId = sender.role() == SenderRole.GATEWAY ? VENUE : sender.senderId();
        long previousNs = senderId == VENUE ? gatewaysPresentNs : servicesPresentNs.getOrDefault(senderId, 0L);
        if (previousNs != 0 && nowNs - previousNs - GapRules.MIN_OUTAGE_NS > servedNs) {
            add(GapKind.OUTAGE, senderId, previousNs + servedNs, nowNs);
            if (senderId == VENUE) {
                venue.calls.postpone(previousNs + servedNs, nowNs);
                venue.auctions.postpone(previousNs + servedNs, nowNs);
            }
        }
        if (senderId == VENUE) {
            gatewaysPresentNs = nowNs;
        } else {
            servicesPresentNs.put(senderId, nowNs);
        }
        return RejectReason.NONE;
    }

    /** Several parts notice the same loss of the log, and only the first report counts. */
    RejectReason recordLoss(Sender sender, GapKind kind, long fromNs, long nowNs) {
        if (!mayReport(sender)) {
            return RejectReason.NOT_AUTHORISED;
        }
        if (kind == null || kind == GapKind.OUTAGE || fromNs < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        long startNs = Math.min(fromNs, nowNs - 1);
        if (!kind.losesEvents()) {
            add(kind, sender.senderId(), startNs, nowNs);
        } else if (gaps.stream().noneMatch(gap -> gap.kind.losesEvents() && gap.toNs > startNs)) {
            skipNumbers(nowNs - startNs, nowNs);
            skipAccounts(nowNs - startNs);
            add(kind, VENUE, startNs, nowNs);
        }
        return RejectReason.NONE;
    }

    /** The keys that only publish marks or halt markets must not use up numbers, or push gaps out of the record. */
    private static boolean mayReport(Sender sender) {
        return sender.role() == SenderRole.GATEWAY || sender.role() == SenderRole.SERVICE || sender.isOperator();
    }

    RejectReason bookLostPayout(BookLostPayout order) {
        if (gaps.stream().noneMatch(gap -> gap.kind.losesEvents())) {
            return RejectReason.INVALID_PARAMETER;
        }
        return order.withdrawalId() == 0
                ? venue.clearing.withdraw(order.accountId(), order.currency(), order.amountMicros())
                : venue.clearing
                        .payments()
                        .pay(order.accountId(), order.withdrawalId(), order.currency(), order.amountMicros());
    }

    /** When a delivery that was due at a venue time could begin, after the outages of the gateways and of the service that meters. */
    long possibleStartNs(long dueNs, long nowNs) {
        List<Gap> outages = new ArrayList<>(gaps);
        outages.removeIf(gap -> gap.kind != GapKind.OUTAGE || gap.senderId != VENUE && !meters(gap.senderId));
        if (isOutage(nowNs)) {
            outages.add(new Gap(0, GapKind.OUTAGE, VENUE, gatewaysPresentNs, nowNs, 0));
        }
        long startNs = dueNs;
        for (Gap outage : outages) {
            if (venue.clock.venueTimeNs(outage.fromNs) <= startNs + RESTART_NS) {
                startNs = Math.max(startNs, venue.clock.venueTimeNs(outage.toNs) + RESTART_NS);
            }
        }
        return startNs;
    }

    private boolean meters(int senderId) {
        PrivilegeSet granted = venue.senders.grants().of(senderId);
        return granted != null && granted.contains(Privilege.METER_DELIVERY);
    }

    /** A private copy has no gateways, and its deadlines must not wait for them. */
    void dropGateways() {
        gatewaysPresentNs = 0;
    }

    private void skipNumbers(long lostNs, long nowNs) {
        venue.orders.skipSequences(GapRules.skippedOrders(lostNs, venue.orders.lastSequence()));
        long lastTrade = GapRules.lastTradeNumber(nowNs);
        venue.trading.restoreLastTradeId(Math.max(venue.trading.lastTradeId(), lastTrade));
        venue.clearing.transfers().skipJournalIdsThrough(lastTrade);
        long lastDeal = GapRules.lastDealNumber(nowNs);
        venue.liveness.sessions().skipIdsThrough(lastDeal);
        venue.trading.blocks().table().skipIdsThrough(lastDeal);
        venue.trading.quoteRequests().skipIdsThrough(lastDeal);
        venue.house.giveUps.skipIdsThrough(lastDeal);
        venue.house.deliveries.skipIdsThrough(lastDeal);
        long lastRare = GapRules.lastRareNumber(nowNs);
        venue.clearing.payments().skipIdsThrough(lastRare);
        venue.proposals.skipIdsThrough(lastRare);
        venue.auctions.skipIdsThrough(lastRare);
    }

    /** The table grows by the numbers that are given up, so the venue has as much room as before. */
    private void skipAccounts(long lostNs) {
        VenueLimits limits = venue.limits;
        int highestId = Math.max(lastAccountId, venue.accounts.highestId());
        long step = GapRules.skippedAccounts(lostNs, limits.maxAccounts() - highestId);
        lastAccountId = highestId + (int) Math.min(step, (VenueLimits.MAX_ACCOUNTS - highestId) / 2);
        int capacity = Math.clamp(
                limits.maxAccounts() - skippedAccounts + lastAccountId - venue.accounts.count(),
                Math.max(limits.maxAccounts(), lastAccountId),
                VenueLimits.MAX_ACCOUNTS);
        skippedAccounts += capacity - limits.maxAccounts();
        venue.growth.raise(new RaiseLimits(
                capacity,
                limits.maxInstruments(),
                limits.maxOrders(),
                limits.maxOrdersPerAccount(),
                limits.maxFillsPerCommand()));
    }

    /** Outages are forgotten before losses, of which there are few. */
    private void add(GapKind kind, int senderId, long fromNs, long toNs) {
        long id = Math.max(gaps.isEmpty() ? 0 : gaps.getLast().id, GapRules.lastDealNumber(toNs)) + 1;
        if (gaps.size() == GapRules.KEPT_GAPS) {
            gaps.remove(gaps.stream()
                    .filter(gap -> !gap.kind.losesEvents())
                    .findFirst()
                    .orElse(gaps.getFirst()));
        }
        gaps.add(new Gap(id, kind, senderId, fromNs, toNs, lastAccountId));
        emit(gaps.getLast());
    }

    private void emit(Gap gap) {
        venue.events.gapRecorded(
                gap.id, gap.kind, gap.senderId, gap.fromNs, gap.toNs, gap.lastAccountId, skippedAccounts);
    }

    /** Emits the gaps again, and returns their number. */
    int writeImage() {
        for (int index = 0; index < gaps.size(); index++) {
            emit(gaps.get(index));
        }
        return gaps.size();
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("gaps");
        writer.writeLong(gatewaysPresentNs);
        writer.writeInt(lastAccountId);
        writer.writeInt(skippedAccounts);
        writer.writeInt(servicesPresentNs.size());
        servicesPresentNs.forEach((senderId, presentNs) -> {
            writer.writeInt(senderId);
            writer.writeLong(presentNs);
        });
        writer.writeInt(gaps.size());
        for (Gap gap : gaps) {
            writer.writeLong(gap.id);
            writer.writeInt(gap.kind.ordinal());
            writer.writeInt(gap.senderId);
            writer.writeLong(gap.fromNs);
            writer.writeLong(gap.toNs);
            writer.writeInt(gap.lastAccountId);
        }
    }

    void readFrom(SnapshotReader reader) {
        reader.section("gaps");
        gatewaysPresentNs = reader.readLong();
        lastAccountId = reader.readInt();
        skippedAccounts = reader.readInt();
        for (int left = reader.readInt(); left > 0; left--) {
            servicesPresentNs.put(reader.readInt(), reader.readLong());
        }
        for (int left = reader.readInt(); left > 0; left--) {
            gaps.add(new Gap(
                    reader.readLong(),
                    GapKind.of(reader.readInt()),
                    reader.readInt(),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readInt()));
        }
    }

    int skippedAccounts() {
        return skippedAccounts;
    }
}
