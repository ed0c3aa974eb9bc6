package org.calx.acceptance.maker;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.calx.acceptance.maker.SmallBook.Order;
import org.calx.maker.fix.FixDoor.Dialect;
import org.calx.model.Side;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.SessionID;

/** What {@link FixExchange} lists, and how it tells of it. */
final class FixMarketData {
    private static final BigDecimal TICK = new BigDecimal("0.01");
    /** What a maker has to be told about this venue. */
    static final Dialect DIALECT = new Dialect(Map.of("H100", TICK), List.of());

    private static final int[] ENTRY = {269, 270, 271, 0};

    /** @param strike null for the future */
    record Listing(String symbol, String type, String cfi, String strike, String mark) {}

    /** A future at 2.50 with a call and a put. */
    static final List<Listing> THREE = List.of(
            new Listing("H100-F", "FUT", "FCSCSX", null, "2.50"),
            new Listing("H100-C", "OPT", "OCEFCX", "2.50", "0.20"),
            new Listing("H100-P", "OPT", "OPEFCX", "2.5000", "0.20"));

    private FixMarketData() {}

    static Message message(String type) {
        Message message = new Message();
        message.getHeader().setString(35, type);
        return message;
    }

    static String price(long ticks) {
        return TICK.multiply(BigDecimal.valueOf(ticks)).toPlainString();
    }

    /** The price of an order. */
    static long ticks(Message order) throws FieldNotFound {
        return order.getDecimal(44).divide(TICK).longValueExact();
    }

    /** The instrument is ready to trade. */
    static Message status(String symbol) {
        Message status = message("f");
        status.setString(55, symbol);
        status.setString(326, "17");
        return status;
    }

    /** FIX 4.4 has no field for the tick. */
    static Message list(String requestId, List<Listing> listings, SessionID session) {
        Message list = message("y");
        list.setString(320, requestId);
        list.setString(322, "1");
        list.setString(560, "0");
        for (Listing listing : listings) {
            // 20001 is a field of this exchange's own.
            int[] order = {55, 461, 167, 541, 20_001, 202, 231, 969, 0};
            Group row = new Group(146, 55, order);
            row.setString(55, listing.symbol());
            row.setString(461, listing.cfi());
            row.setString(167, listing.type());
            row.setString(541, LocalDate.now().plusDays(40).toString().replace("-", ""));
            row.setString(20_001, "own");
            if (listing.strike() != null) {
                row.setString(202, listing.strike());
            }
            row.setString(231, "730");
            if (session.isFIXT()) {
                row.setString(969, "0.01000");
            }
            list.addGroup(row);
        }
        return list;
    }

    /** All that is known of an instrument. */
    static Message refresh(String requestId, Listing listing, SmallBook book) {
        Message refresh = message("W");
        refresh.setString(262, requestId);
        refresh.setString(55, listing.symbol());
        Group mark = new Group(268, 269, ENTRY);
        mark.setString(269, "6");
        mark.setString(270, listing.mark());
        refresh.addGroup(mark);
        for (Side side : Side.values()) {
            Order best = book.best(side);
            if (best != null) {
                Group entry = new Group(268, 269, ENTRY);
                entry.setString(269, side == Side.BUY ? "0" : "1");
                entry.setString(270, price(best.ticks));
                entry.setString(271, Long.toString(best.left()));
                refresh.addGroup(entry);
            }
        }
        return refresh;
    }

    /** The best of a side has changed. @param best null for none */
    static Message change(String requestId, Listing listing, Side side, Order best) {
        Message message = message("X");
        message.setString(262, requestId);
        Group entry = new Group(268, 279, new int[] {279, 269, 55, 270, 271, 0});
        entry.setString(279, best == null ? "2" : "1");
        entry.setString(269, side == Side.BUY ? "0" : "1");
        entry.setString(55, listing.symbol());
        if (best != null) {
            entry.setString(270, price(best.ticks));
            entry.setString(271, Long.toString(best.left()));
        }
        message.addGroup(entry);
        return message;
    }
}
