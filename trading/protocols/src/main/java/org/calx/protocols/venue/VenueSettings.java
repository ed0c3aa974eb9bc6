package org.calx.protocols.venue;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.LongFunction;
import org.calx.app.config.ConfigFile;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueListener;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.internal.Micros;
import org.calx.maker.Notices;
import org.calx.maker.port.RateLimit;
import org.calx.model.Side;

/** What the ports of several types of venue share. */
final class VenueSettings {
    private static final int MAX_RATE = 1_000_000;

    private VenueSettings() {}

    /** Reads {@code rate-limit} in requests a second, and {@code burst}. @return empty if neither is set */
    static Optional<RateLimit> rateLimit(ConfigFile config, String section, RateLimit usual) {
        RateLimit limit = new RateLimit(
                config.whole(section + ".rate-limit", 1, MAX_RATE, (int) usual.perSecond()),
                config.whole(section + ".burst", 1, MAX_RATE, usual.burst()));
        return config.has(section + ".rate-limit") || config.has(section + ".burst")
                ? Optional.of(limit)
                : Optional.empty();
    }

    static void log(String venue, Notices notices, long nowNs) {
        notices.setTime(nowNs);
        notices.drain().forEach(line -> System.getLogger(VenueSettings.class.getPackageName())
                .log(System.Logger.Level.WARNING, venue + ": " + line));
    }

    /** @param amount turns lots into the venue's unit */
    static LimitOrder terms(ChildOrder order, long lots, LongFunction<BigDecimal> amount) {
        LimitOrder.Life life =
                switch (order.type()) {
                    case LIMIT -> LimitOrder.Life.GOOD_TILL_CANCELLED;
                    case IMMEDIATE_OR_CANCEL -> LimitOrder.Life.IMMEDIATE_OR_CANCEL;
                    case FILL_OR_KILL -> LimitOrder.Life.FILL_OR_KILL;
                    case AT_CLOSE -> LimitOrder.Life.AT_CLOSE;
                };
        return new LimitOrder(
                order.side() == Side.BUY,
                amount.apply(lots),
                Micros.decimal(order.priceMicros()),
                life,
                false,
                amount.apply(Math.min(lots, order.displayLots())),
                amount.apply(Math.min(lots, order.minLots())));
    }

    /** Gives the listener the cause of an order that could not be sent, and returns the report that must follow. */
    static ChildReport notSent(VenueListener listener, ChildOrder order, String why) {
        listener.onNews(new VenueNews.Rejected(order.id(), RejectCause.UNAVAILABLE));
        return new ChildReport(order.id(), ChildReport.Status.REJECTED, 0, "not sent: " + why);
    }
}
