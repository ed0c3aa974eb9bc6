package org.calx.core.engine;

import java.util.Arrays;
import java.util.List;
import org.calx.core.book.BookSide;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.clearing.Transfers.Holder;
import org.calx.core.clearing.Transfers.Leg;
import org.calx.core.contract.NumericBounds;
import org.calx.core.defaults.Backstops;
import org.calx.core.defaults.Hedgers;
import org.calx.core.defaults.LotShares;
import org.calx.core.reference.internal.CurveState;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.ClearingOrder.ForceReduction;
import org.calx.model.ClearingOrder.TearUp;
import org.calx.model.MoveReason;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;

/** Positions that two operators end where the book does not: by backstop participants, by tearing them up, by forced reduction. */
final class CloseOuts {

    private final Venue venue;
    private final ClearingTables tables;
    private final Backstops backstops;
    private final Hedgers hedgers;

    CloseOuts(Venue venue, ClearingTables tables, Backstops backstops, Hedgers hedgers) {
        this.venue = venue;
        this.tables = tables;
        this.backstops = backstops;
        this.hedgers = hedgers;
    }

    RejectReason callBackstops(CallBackstops order) {
        RejectReason reason = isShare(order.discountBps())
                ? check(order.accountId(), order.instrumentId())
                : RejectReason.INVALID_PARAMETER;
        return reason == RejectReason.NONE ? backstops.call(order, priceMicros(order.instrumentId())) : reason;
    }

    /** No later settlement evens this price out, so quotes and trades count only as far as an operator has approved them. */
    private long priceMicros(int instrumentId) {
        long valuationMicros = venue.instruments.prices().valuationMicros(instrumentId);
        CurveState curve = venue.instruments.row(instrumentId).curve();
        return curve.exists() && venue.protocol.has(ProtocolVersion.KEPT_PROMISES)
                ? curve.trustedMicros(valuationMicros)
                : valuationMicros;
    }

    /** Closes the position against all opposite holders, whose hedges are then gone. */
    RejectReason tearUp(TearUp order) {
        int id = order.instrumentId();
        RejectReason reason = check(order.accountId(), id);
        if (reason == RejectReason.NONE) {
            long lots = venue.clearing.positionLots(order.accountId(), id);
            long priceMicros = priceMicros(id);
            List<Holder> others = tables.transfers().holders(id, -Long.signum(lots));
            long[] held =
                    others.stream().mapToLong(other -> Math.abs(other.lots())).toArray();
            tables.transfers().move(order.accountId(), new Leg(id, -lots, priceMicros), MoveReason.TEAR_UP);
            close(others, LotShares.proRata(Math.abs(lots), held), id, priceMicros, MoveReason.TEAR_UP);
        }
        return reason;
    }

    private RejectReason check(int accountId, int instrumentId) {
        RejectReason reason = tables.check(accountId, instrumentId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (venue.clearing.uncovered(accountId) == null && !tables.standing().isInDefault(accountId)) {
            return RejectReason.MARGIN_COVERED;
        }
        if (venue.auctions.of(accountId) != null) {
            return RejectReason.AUCTION_RUNNING;
        }
        return venue.clearing.positionLots(accountId, instrumentId) == 0
                ? RejectReason.NOTHING_TO_REDUCE
                : RejectReason.NONE;
    }

    RejectReason forceReduction(ForceReduction order) {
        int id = order.instrumentId();
        if (!isShare(order.lossBps())) {
            return RejectReason.INVALID_PARAMETER;
        }
        RejectReason reason = venue.instruments.exists(id)
                ? venue.dailySettlement.check(id, tables.businessDay(id))
                : RejectReason.UNKNOWN_INSTRUMENT;
        if (reason != RejectReason.NONE) {
            return reason;
        }
        int direction = venue.trading.dailyLimits().sideAtLimit(id);
        return direction == 0 ? RejectReason.NOT_LOCKED : reduce(id, direction, order.lossBps());
    }

    /** @param direction +1 at the upper limit, where those who are short cannot buy */
    private RejectReason reduce(int id, int direction, int lossBps) {
        int bookSide = direction > 0 ? BookSide.BID : BookSide.ASK;
        long priceMicros = venue.orders.book(id).bestTicks(bookSide) * venue.instruments.tickMicros(id);
        long lotMicros = priceMicros * venue.instruments.unitsPerLot(id);
        long[] ordered = venue.trading.liquidations().lotsAtBest(id, bookSide);
        List<Holder> losers = tables.transfers().holders(id, -direction).stream()
                .filter(holder -> LotShares.hasMoved(holder, lotMicros, -1, lossBps))
                .toList();
        long[] wanted = losers.stream()
                .mapToLong(loser -> Math.min(Math.abs(loser.lots()), ordered[loser.accountId()]))
                .toArray();
        List<Holder> winners = tables.transfers().holders(id, direction);
        int productId = venue.instruments.productId(id);
        long[] taken = LotShares.ofWinners(
                Arrays.stream(wanted).sum(), winners, lotMicros, accountId -> hedgers.includes(accountId, productId));
        long lots = Arrays.stream(taken).sum();
        if (lots == 0) {
            return RejectReason.NOTHING_TO_REDUCE;
        }
        long[] closed = LotShares.proRata(lots, wanted);
        long[] closedByAccount = new long[ordered.length];
        for (int i = 0; i < closed.length; i++) {
            closedByAccount[losers.get(i).accountId()] = closed[i];
        }
        venue.trading.liquidations().cutAtBest(id, bookSide, closedByAccount);
        close(losers, closed, id, priceMicros, MoveReason.FORCED_REDUCTION);
        close(winners, taken, id, priceMicros, MoveReason.FORCED_REDUCTION);
        return RejectReason.NONE;
    }

    private void close(List<Holder> holders, long[] lots, int instrumentId, long priceMicros, MoveReason reason) {
        for (int i = 0; i < lots.length; i++) {
            Holder holder = holders.get(i);
            tables.transfers()
                    .move(
                            holder.accountId(),
                            new Leg(instrumentId, -Long.signum(holder.lots()) * lots[i], priceMicros),
                            reason);
        }
    }

    private static boolean isShare(int bps) {
        return NumericBounds.isWithin(bps, 0, RiskRules.UNIT_BPS);
    }
}
