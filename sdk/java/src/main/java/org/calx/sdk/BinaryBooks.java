package org.calx.sdk;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.calx.sdk.binary.BookAction;
import org.calx.sdk.binary.BookDigest;
import org.calx.sdk.binary.Instrument;
import org.calx.sdk.binary.OrderUpdate;
import org.calx.sdk.binary.Side;
import org.calx.sdk.binary.SnapshotBegin;
import org.calx.sdk.binary.TradingStatus;

/** Keeps the books of a {@link BinaryFeed}, order by order. A subclass that overrides a callback must call this one too. */
public class BinaryBooks implements BinaryListener {
    private final Map<Integer, Book> byId = new HashMap<>();
    private final Map<String, Book> bySymbol = new HashMap<>();

    /** A visible order. */
    public record Order(long orderId, Side side, long priceTicks, long shownLots) {}

    /** One instrument. */
    public static final class Book {
        private final int instrumentId;
        private final long tickMicros;
        private final TreeMap<Long, Map<Long, Order>> bids = new TreeMap<>(Comparator.reverseOrder());
        private final TreeMap<Long, Map<Long, Order>> asks = new TreeMap<>();
        private final Map<Long, Order> orders = new HashMap<>();
        private TradingStatus status;

        private Book(int instrumentId, long tickMicros) {
            this.instrumentId = instrumentId;
            this.tickMicros = tickMicros;
        }

        public int instrumentId() {
            return instrumentId;
        }

        public long tickMicros() {
            return tickMicros;
        }

        public TradingStatus status() {
            return status;
        }

        /** The order of a side that trades next. */
        public Optional<Order> best(Side side) {
            return Optional.ofNullable(levels(side).firstEntry())
                    .map(level -> level.getValue().values().iterator().next());
        }

        /** A side's orders, in the order in which they trade. */
        public List<Order> orders(Side side) {
            List<Order> all = new ArrayList<>();
            levels(side).values().forEach(level -> all.addAll(level.values()));
            return all;
        }

        /** The digest of {@code calx.orders}: a CRC-32 over all orders. */
        public long digest() {
            CRC32 crc = new CRC32();
            for (Side side : Side.values()) {
                for (Order order : orders(side)) {
                    String line = (side == Side.BUY ? "buy " : "sell ")
                            + order.orderId()
                            + ' '
                            + order.priceTicks()
                            + ' '
                            + order.shownLots()
                            + '\n';
                    crc.update(line.getBytes(StandardCharsets.US_ASCII));
                }
            }
            return crc.getValue();
        }

        private TreeMap<Long, Map<Long, Order>> levels(Side side) {
            return side == Side.BUY ? bids : asks;
        }

        private void apply(OrderUpdate update) {
            boolean keepsPlace = update.action() == BookAction.EXECUTE || update.action() == BookAction.CANCEL;
            Order old = orders.remove(update.orderId());
            if (old != null && (!keepsPlace || update.shownLots() == 0)) {
                Map<Long, Order> level = levels(old.side()).get(old.priceTicks());
                level.remove(old.orderId());
                if (level.isEmpty()) {
                    levels(old.side()).remove(old.priceTicks());
                }
            }
            if (update.shownLots() != 0 && (old != null || !keepsPlace)) {
                long priceTicks = keepsPlace ? old.priceTicks() : update.priceTicks();
                Order order = new Order(update.orderId(), update.side(), priceTicks, update.shownLots());
                orders.put(order.orderId(), order);
                levels(order.side())
                        .computeIfAbsent(priceTicks, price -> new LinkedHashMap<>())
                        .put(order.orderId(), order);
            }
        }
    }

    public final Optional<Book> book(int instrumentId) {
        return Optional.ofNullable(byId.get(instrumentId));
    }

    public final Optional<Book> book(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    @Override
    public void onSnapshotBegin(SnapshotBegin message) {
        byId.clear();
        bySymbol.clear();
    }

    @Override
    public void onInstrument(Instrument message) {
        Book book = byId.computeIfAbsent(message.instrumentId(), id -> new Book(id, message.tickMicros()));
        book.status = message.status();
        bySymbol.put(message.symbol(), book);
        if (book.status == TradingStatus.EXPIRED) {
            byId.remove(message.instrumentId());
            bySymbol.remove(message.symbol());
        }
    }

    @Override
    public void onOrderUpdate(OrderUpdate message) {
        Book book = byId.get(message.instrumentId());
        if (book != null) {
            book.apply(message);
        }
    }

    /** @throws IllegalStateException if a book of the snapshot differs from the venue's */
    @Override
    public void onBookDigest(BookDigest message) {
        if (byId.get(message.instrumentId()).digest() != message.digest()) {
            throw new IllegalStateException("the book of instrument " + message.instrumentId() + " has a wrong digest");
        }
    }
}
