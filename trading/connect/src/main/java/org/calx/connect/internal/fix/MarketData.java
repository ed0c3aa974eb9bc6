package org.calx.connect.internal.fix;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.maker.Notices;

/** A session's subscriptions, and the books that they feed. */
public final class MarketData {
    private static final String SUBSCRIBE = "1";
    private static final String UNSUBSCRIBE = "2";
    private static final String TRADE = "2";
    private static final String MIDDLE = "H";

    /**
     * What to subscribe to.
     *
     * @param isFull all levels, and not only the best; an update that does not fit then ends the subscription
     * @param hasSettlement the settlement price
     * @param hasMiddle the mid price, which only FIX 5.0 has
     * @param hasStatus the trading status
     */
    public record Scope(boolean isFull, boolean hasSettlement, boolean hasMiddle, boolean hasStatus) {}

    /** Hears of changes, for a user that does not read the books when it needs them. */
    public interface Listener {
        default void onChanged(Book book) {}

        default void onTrade(Book book, long priceMicros, long lots) {}

        default void onMiddle(Book book, long priceMicros) {}

        /** The book is empty until {@link MarketData#retry} has brought it back. */
        default void onGap(Book book) {}
    }

    private final FixSession session;
    private final Supplier<String> ids;
    private final Scope scope;
    private final Notices notices;
    private final Listener listener;
    private final List<Book> books = new ArrayList<>();
    private final Names.Index<Book> byName = new Names.Index<>();
    private final Map<String, Book> byRequestId = new HashMap<>();
    private long refreshes;

    MarketData(FixSession session, Supplier<String> ids, Scope scope, Notices notices, Listener listener) {
        this.session = session;
        this.ids = ids;
        this.scope = scope;
        this.notices = notices;
        this.listener = listener;
    }

    /** Adds a book, and subscribes to it now if there is a session. */
    public void add(Book book) {
        books.add(book);
        byName.put(book.names(), book);
        if (session.isLoggedOn()) {
            subscribe(book);
        }
    }

    /** Empties all books and subscribes to them again, as after a logon. */
    public void restart() {
        books.forEach(this::forget);
        books.forEach(this::subscribe);
    }

    /** Ends every subscription, for when a gap fill may have skipped some. */
    public void dropAll() {
        books.stream().filter(book -> !book.requestId.isEmpty()).forEach(this::drop);
    }

    /** Requests again what was rejected or dropped. */
    public void retry() {
        books.stream()
                .filter(book -> book.requestId.isEmpty() && (book.isRejected || !book.hasSnapshot))
                .forEach(this::request);
    }

    private void subscribe(Book book) {
        request(book);
        if (scope.hasStatus()) {
            session.send(book.names()
                    .setOn(new Outgoing("e"))
                    .set(Tag.SECURITY_STATUS_REQ_ID, ids.get())
                    .set(Tag.SUBSCRIPTION_REQUEST_TYPE, SUBSCRIBE));
        }
    }

    private void request(Book book) {
        book.requestId = ids.get();
        byRequestId.put(book.requestId, book);
        send(book, SUBSCRIBE);
    }

    private void send(Book book, String action) {
        List<String> types = Stream.of(
                        "0", "1", TRADE, scope.hasSettlement() ? "6" : "", scope.hasMiddle() ? MIDDLE : "")
                .filter(type -> !type.isEmpty())
                .toList();
        session.send(new Outgoing("V")
                .set(Tag.MD_REQ_ID, book.requestId)
                .set(Tag.SUBSCRIPTION_REQUEST_TYPE, action)
                .set(Tag.MARKET_DEPTH, scope.isFull() ? 0 : 1)
                .set(Tag.MD_UPDATE_TYPE, 1)
                .add(Tag.NO_MD_ENTRY_TYPES, Tag.MD_ENTRY_TYPE, types)
                .addInstrument(book.names().fields()));
    }

    private void drop(Book book) {
        send(book, UNSUBSCRIBE);
        forget(book);
        listener.onGap(book);
    }

    private void forget(Book book) {
        byRequestId.remove(book.requestId);
        book.requestId = "";
        book.hasSnapshot = false;
        book.clear();
    }

    void onReject(String requestId, Reject reject) {
        Book book = byRequestId.get(requestId);
        if (book != null) {
            forget(book);
            book.isRejected = true;
            listener.onGap(book);
        }
        if (book != null && scope.isFull()) {
            notices.state(book.names().symbol(), book.names().symbol() + " has no market data: " + reject.reason());
        } else {
            reject.log(
                    notices,
                    (book == null ? "" : book.names().symbol() + " is not quoted: ") + "MarketDataRequest (V)");
        }
    }

    void onStatus(Fields message) {
        if (byName.get(Names.of(message)) instanceof Book book) {
            book.setStatus(message);
            book.setAverage(message);
        }
    }

    /** A full book needs every update of its own request. For the best level alone, what was held back is too old. */
    void onRefresh(Fields message, boolean isSnapshot) {
        Book requested = byRequestId.get(message.text(Tag.MD_REQ_ID));
        if (scope.isFull() ? requested == null && message.has(Tag.MD_REQ_ID) : message.is(Tag.POSS_DUP_FLAG, "Y")) {
            return;
        }
        Book book = requested == null ? byName.get(Names.of(message)) : requested;
        refreshes++;
        if (isSnapshot && book != null) {
            book.clear();
            book.isRejected = false;
            book.hasSnapshot = true;
            listener.onChanged(book);
        }
        for (Fields entry : message.group(Tag.NO_MD_ENTRIES)) {
            book = isSnapshot ? book : subject(entry, book);
            if (book != null && (book.hasSnapshot || !scope.isFull())) {
                apply(book, entry, isSnapshot);
            }
        }
    }

    /** An entry that names no instrument is about the one that has its MDEntryID, else about that of the entry before. */
    private Book subject(Fields entry, Book before) {
        if (entry.has(Tag.SYMBOL) || entry.has(Tag.SECURITY_ID)) {
            return byName.get(Names.of(entry));
        }
        boolean isById = entry.has(Tag.MD_ENTRY_ID) && !entry.is(Tag.MD_UPDATE_ACTION, Levels.NEW);
        return !isById || before != null && before.has(entry)
                ? before
                : books.stream().filter(each -> each.has(entry)).findFirst().orElse(before);
    }

    private void apply(Book book, Fields entry, boolean isSnapshot) {
        book.isRejected = false;
        try {
            book.apply(entry, refreshes);
            listener.onChanged(book);
            boolean isDeleted = entry.is(Tag.MD_UPDATE_ACTION, Levels.DELETE);
            // A snapshot's trade is the last one, not a new one.
            if (entry.is(Tag.MD_ENTRY_TYPE, TRADE) && !isSnapshot && !isDeleted) {
                listener.onTrade(book, entry.micros(Tag.MD_ENTRY_PX), entry.whole(Tag.MD_ENTRY_SIZE, 0));
            } else if (entry.is(Tag.MD_ENTRY_TYPE, MIDDLE) && !isDeleted) {
                listener.onMiddle(book, entry.micros(Tag.MD_ENTRY_PX));
            }
        } catch (MisfitException e) {
            String remedy = scope.isFull() ? ": the book is requested again: " : ": a market data entry is ignored: ";
            notices.add("market data", book.names().symbol() + remedy + e.getMessage());
            if (scope.isFull()) {
                drop(book);
            }
        }
    }
}
