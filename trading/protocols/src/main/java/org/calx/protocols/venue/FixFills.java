package org.calx.protocols.venue;

import java.util.List;
import java.util.Optional;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.fix.OrderReport;

/** Writes what a FIX venue reports of a child to the fill log, and then passes it on to the broker. */
final class FixFills {
    private FixFills() {}

    static ChildReport record(FillLog log, long id, OrderReport message, VenueListener listener) {
        long totalLots = message.filledLots(0) + log.uncountedLots(id);
        ChildReport.Status status = message.isRejected()
                ? ChildReport.Status.REJECTED
                : message.hasEnded() ? ChildReport.Status.DONE : ChildReport.Status.WORKING;
        List<VenueFill> fills = List.of();
        if (message.event() == OrderReport.Event.FILL) {
            long lots = message.lastLots();
            if (lots <= 0 || lots > totalLots) {
                throw new MisfitException("a fill of " + lots + " lots in a total of " + totalLots);
            }
            fills = log.fill(
                    id,
                    totalLots,
                    lots,
                    message.lastMicros(),
                    message.feeMicros().orElse(VenueFill.FEE_UNKNOWN));
            log.name(id, totalLots, lots, message.executionId());
        } else if (message.event() == OrderReport.Event.STATUS) {
            fills = log.total(id, totalLots, () -> message.averagePrice(false));
        }
        if (status == ChildReport.Status.DONE) {
            log.setClosed(id, totalLots);
        }
        // Before the session counts the message, so that a crash has it sent again.
        log.sync();
        fills.forEach(listener::onFill);
        if (message.cause() == OrderReport.Cause.MARKET_CLOSED) {
            listener.onNews(new VenueNews.Rejected(id, RejectCause.UNAVAILABLE));
        }
        ChildReport report = new ChildReport(
                id,
                status,
                totalLots,
                (message.cause() == OrderReport.Cause.MARKET_CLOSED ? "exchange closed: " : "") + message.text());
        listener.onReport(report);
        return report;
    }

    static void correct(FillLog log, long id, OrderReport message, VenueListener listener) {
        boolean isBust = message.event() == OrderReport.Event.BUSTED;
        long priceMicros = message.hasLastPrice() ? message.lastMicros() : 0;
        Optional<VenueCorrection> correction = log.correct(
                id,
                message.executionId(),
                message.correctedId(),
                message.lastLots(),
                isBust ? VenueCorrection.BUSTED : priceMicros,
                message.filledLots(log.lots(id)));
        log.sync();
        correction.ifPresentOrElse(
                listener::onCorrection,
                () -> listener.onBreak(
                        "correction " + message.executionId(),
                        "%s %d lots at %s of child %d, and is not booked"
                                .formatted(
                                        isBust ? "busts" : "restates a fill as",
                                        message.lastLots(),
                                        Micros.decimal(priceMicros).toPlainString(),
                                        id)));
    }
}
