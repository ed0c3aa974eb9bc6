package org.calx.protocols.venue;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.ExecutionId;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueState;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.rpc.Contract;
import org.calx.connect.internal.rpc.Funds;
import org.calx.connect.internal.rpc.OwnOrder;
import org.calx.connect.internal.rpc.Position;
import org.calx.connect.internal.rpc.Row;
import org.calx.connect.internal.rpc.Trade;
import tools.jackson.databind.JsonNode;

/** Turns the rows of a Calx or Deribit venue into the broker's lots and micros. */
final class RpcRows {
    private final Map<String, Contract> instruments = new TreeMap<>();
    private final Set<String> expired = new HashSet<>();
    private final OrderNames names;

    RpcRows(OrderNames names) {
        this.names = names;
    }

    /** Adds an instrument. @return why it cannot be traded, or empty */
    Optional<String> list(Contract instrument) {
        if (!instrument.isLinear()) {
            return Optional.of("is an inverse contract, whose value is not price times quantity");
        }
        if (instrument.tick().stripTrailingZeros().scale() > Micros.DIGITS) {
            return Optional.of("has a tick finer than a millionth");
        }
        instruments.put(instrument.symbol(), instrument);
        expired.remove(instrument.symbol());
        return Optional.empty();
    }

    /** A Calx future, spread or option, or empty for whatever the broker cannot settle by itself. */
    static Optional<Series> series(Contract row) {
        if (!row.isCalx()
                || !row.isFuture() && !row.isOption() && !isSpread(row)
                || CalxParts.months(row) == 0
                || row.row().has("delivery")) {
            return Optional.empty();
        }
        Series.Kind option = row.isCall() ? Series.Kind.CALL : Series.Kind.PUT;
        return Optional.of(new Series(
                row.symbol(),
                row.text("price_index"),
                row.isOption() ? option : Series.Kind.FUTURE,
                row.currency(),
                row.size().longValue(),
                Micros.of(row.tick()),
                row.micros("taker_fee_per_lot"),
                row.micros("maker_fee_per_lot"),
                row.strikeMicros(),
                row.text("exercised_into"),
                "american".equals(row.text("exercise_style")),
                TimeUnit.MILLISECONDS.toDays(row.expiryMs())));
    }

    /** Returns a spread's legs, and nothing for another instrument. */
    static List<VenueNews.Part> legs(Contract row) {
        return row.row()
                .path("legs")
                .valueStream()
                .map(leg -> new VenueNews.Part(symbol(leg), leg.path("amount").asLong()))
                .toList();
    }

    static boolean isSpread(Contract row) {
        return row.row().has("legs");
    }

    /** Whether it is a future or an option on one month. */
    static boolean isMonth(Contract row) {
        return !isSpread(row) && CalxParts.months(row) == 1;
    }

    /** What the broker checks its configuration against; empty at Deribit, whose sizes are not per lot. */
    static Optional<VenueNews> terms(Contract row) {
        return series(row)
                .filter(_ -> isMonth(row))
                .<VenueNews>map(series -> new VenueNews.Listed(List.of(series)))
                .or(() -> row.isCalx()
                        ? Optional.of(new VenueNews.Sized(row.symbol(), Micros.of(row.size())))
                        : Optional.empty());
    }

    /** For the rows that only Calx has. */
    static long micros(JsonNode row, String name) {
        return ((Row) () -> row).micros(name);
    }

    static String symbol(JsonNode row) {
        return ((Row) () -> row).symbol();
    }

    Contract instrument(String symbol) {
        return instruments.get(symbol);
    }

    /** Keeps the row, so that late reports can still be read. */
    void expire(String symbol) {
        expired.add(symbol);
    }

    boolean isExpired(String symbol) {
        return expired.contains(symbol)
                || instruments.get(symbol) instanceof Contract known && known.isCalx() && !known.isActive();
    }

    Set<String> symbols() {
        return instruments.keySet();
    }

    BigDecimal amount(String symbol, long lots) {
        return instrument(symbol).minAmount().multiply(BigDecimal.valueOf(lots));
    }

    /** Whole lots of public data. */
    long shownLots(String symbol, BigDecimal amount) {
        return amount.divide(instrument(symbol).minAmount(), 0, RoundingMode.DOWN)
                .longValueExact();
    }

    /** @throws ArithmeticException for a part of a lot, which the broker cannot book */
    private long lots(Row row, BigDecimal amount) {
        return amount.divide(instrument(row.symbol()).minAmount(), 0, RoundingMode.UNNECESSARY)
                .longValueExact();
    }

    /** The child that an order is, or 0. */
    long childId(OwnOrder order) {
        return instruments.containsKey(order.symbol()) ? names.idOf(order.label()) : 0;
    }

    long childId(Trade trade) {
        return instruments.containsKey(trade.symbol()) ? names.idOf(trade.label()) : 0;
    }

    ChildReport report(OwnOrder order) {
        ChildReport.Status status = order.isRejected()
                ? ChildReport.Status.REJECTED
                : order.isDone() ? ChildReport.Status.DONE : ChildReport.Status.WORKING;
        return new ChildReport(childId(order), status, lots(order, order.filledAmount()), order.cancelReason());
    }

    VenueFill fill(Trade trade) {
        return new VenueFill(
                childId(trade),
                new ExecutionId(trade.id(), trade.row().has("combo_id") ? trade.symbol() : "").encode(),
                lots(trade, trade.amount()),
                Micros.of(trade.price()),
                trade.hasFeeIn(instrument(trade.symbol()).currency()) ? trade.feeMicros() : VenueFill.FEE_UNKNOWN);
    }

    VenueBook book(JsonNode book) {
        return new VenueBook(symbol(book), levels(book, "bids"), levels(book, "asks"));
    }

    private List<VenueBook.Level> levels(JsonNode book, String side) {
        return book.path(side)
                .valueStream()
                .map(level -> new VenueBook.Level(
                        Micros.of(level.path(0).asDecimal()),
                        shownLots(symbol(book), level.path(1).asDecimal())))
                .filter(level -> level.lots() > 0)
                .toList();
    }

    VenueState.Account account(List<Position> positions, Funds funds) {
        Map<String, Long> lots = new TreeMap<>();
        for (Position position : positions) {
            if (instruments.get(position.symbol()) instanceof Contract contract) {
                lots.put(position.symbol(), lots(position, contract.amountOf(position)));
            }
        }
        return new VenueState.Account(lots, funds.equityMicros(), funds.availableMicros());
    }
}
