package org.calx.maker.fix;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Tag;
import org.calx.maker.ListedMonths;
import org.calx.maker.Notices;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.port.QuoteRequest;
import org.calx.maker.port.QuoteRequests;

/** What the venue has told of the products: listings, books, and what own orders have traded. Makes pictures of it. */
final class Market {
    private static final Set<String> OPEN = Set.of("3", "17", "23");
    private static final Pattern VENUE_TIME = Pattern.compile("\\bvenue-time=(\\S+)");
    private static final Set<String> CORRECTIONS = Set.of("G", "H");
    /** SecurityTradingStatus of indications and imbalances, which say nothing of whether it trades. */
    private static final Set<String> INFORMATIVE =
            Set.of("5", "6", "7", "8", "9", "10", "12", "13", "14", "15", "16", "20");

    final ProtectionMirror protection = new ProtectionMirror();
    final QuoteRequests requests = new QuoteRequests();
    final Notices notices;

    private final List<String> products;
    private final Journal journal;
    private final Map<String, Listed> byName = new HashMap<>();
    private final List<Listed> listed = new ArrayList<>();
    private final Marks marks = new Marks();
    private final Map<String, BigDecimal> ticks;
    private final Positions positions;
    private final Set<String> leftOut = new HashSet<>();
    private long venueOffsetMs;
    private long refreshes;
    private String misfit = "";
    private String sendingTime = "";
    private long feesMicros;

    Market(List<String> products, Journal journal, FixDoor.Dialect dialect, Notices notices) {
        this.notices = notices;
        ticks = dialect.ticks();
        positions = new Positions(dialect.positionTypes());
        this.products = products;
        this.journal = journal;
    }

    /** Null for none. */
    Listed byId(int id) {
        return id < 1 || id > listed.size() ? null : listed.get(id - 1);
    }

    /** Null for one of no interest. */
    Listed byName(Fields fields) {
        Listed found = byName.get(fields.text(Tag.SECURITY_ID));
        return found == null ? byName.get(fields.text(Tag.SYMBOL)) : found;
    }

    Collection<Listed> all() {
        return listed;
    }

    /** Why what it lists of the products cannot be traded, if nothing of it can; else empty. */
    String misfit() {
        return listed.isEmpty() ? misfit : "";
    }

    /** Takes in a listed instrument. What does not fit is left out. @return it, if it is new; else null */
    Listed list(Fields row) {
        followVenueTime(row);
        if (!Listed.isKnown(row) || !products.contains(Listed.product(row)) || byName(row) != null) {
            return null;
        }
        Listed added;
        try {
            added = new Listed(listed.size() + 1, row, ticks);
        } catch (MisfitException e) {
            misfit = row.text(Tag.SYMBOL) + ": " + e.getMessage();
            if (leftOut.add(Listed.name(row))) {
                notices.add("left out", "not quoted: " + misfit);
            }
            return null;
        }
        listed.add(added);
        byName.put(added.name(), added);
        byName.putIfAbsent(row.text(Tag.SYMBOL), added);
        added.setLots(positions.lots(added).orElseGet(() -> journal.held().getOrDefault(added.name(), 0L)));
        return added;
    }

    /** Remembers when the venue has sent something. */
    void hear(Fields message) {
        sendingTime = message.text(Tag.SENDING_TIME);
    }

    /** Forgets all books: a new connection tells them anew. */
    void clearBooks() {
        listed.forEach(each -> each.book.clear());
    }

    /** Takes in a refresh. @param instrument the one that was asked about with its id, null if that is unknown */
    void refresh(Fields message, Listed instrument, boolean isFull) {
        Listed about = instrument == null ? byName(message) : instrument;
        refreshes++;
        if (isFull && about != null) {
            about.book.clear();
            about.hasMarketData = true;
        }
        for (Fields entry : message.group(Tag.NO_MD_ENTRIES)) {
            about = isFull ? about : subject(entry, about);
            if (about != null) {
                tell(about, entry);
            }
        }
    }

    /** An entry that names no instrument is about the one that has its MDEntryID, else about that of the entry before. */
    private Listed subject(Fields entry, Listed before) {
        if (entry.has(Tag.SYMBOL) || entry.has(Tag.SECURITY_ID)) {
            return byName(entry);
        }
        boolean isById = entry.has(Tag.MD_ENTRY_ID) && !entry.is(Tag.MD_UPDATE_ACTION, Levels.NEW);
        return !isById || before != null && before.book.has(entry)
                ? before
                : listed.stream()
                        .filter(each -> each.book.has(entry))
                        .findFirst()
                        .orElse(before);
    }

    private void tell(Listed about, Fields entry) {
        about.hasMarketData = true;
        setStatus(about, entry);
        try {
            about.book.tell(entry, about.tick, refreshes);
        } catch (MisfitException e) {
            // A price between two ticks is none that an order can have: it is not there.
            notices.add("market data", about.symbol() + ": a market data entry is ignored: " + e.getMessage());
        }
    }

    /** Takes in a QuoteRequest, about one instrument or several. Those that have ended, or cannot be read, are passed over. */
    void ask(Fields message) {
        for (Fields entry : message.has(Tag.NO_RELATED_SYM) ? message.group(Tag.NO_RELATED_SYM) : List.of(message)) {
            Listed about = byName(entry);
            long lifeNs = lifeNs(entry);
            if (about != null && lifeNs >= 0) {
                requests.add(new QuoteRequest(message.text(Tag.QUOTE_REQ_ID), about.id(), lifeNs));
            }
        }
    }

    /** By the venue's own clock; 0 if it is not said, below 0 if it is over. */
    private long lifeNs(Fields request) {
        Tag end = request.has(Tag.EXPIRE_TIME) ? Tag.EXPIRE_TIME : Tag.VALID_UNTIL_TIME;
        if (!request.has(end)) {
            return 0;
        }
        try {
            long lifeMs = request.time(end).toEpochMilli() - nowMs();
            return lifeMs > 0 ? TimeUnit.MILLISECONDS.toNanos(lifeMs) : -1;
        } catch (MisfitException e) {
            return -1;
        }
    }

    void setStatus(Fields message) {
        Listed about = byName(message);
        if (about != null) {
            setStatus(about, message);
        }
    }

    private static void setStatus(Listed about, Fields fields) {
        String status = fields.text(Tag.SECURITY_TRADING_STATUS);
        if (!status.isEmpty() && !INFORMATIVE.contains(status)) {
            about.setOpen(OPEN.contains(status));
        }
    }

    /**
     * Counts what an order of ours has traded since it was last told, however often that is: CumQty never falls but by a correction.
     *
     * @param instrument null if it is not listed
     */
    void count(Listed instrument, OrderId id, Fields report) {
        String order = OwnOrders.root(report, id);
        int sign = report.is(Tag.SIDE, "1") ? 1 : -1;
        long filled = report.whole(Tag.CUM_QTY, 0);
        long known = sign * journal.traded(order);
        if (filled == known || filled < known && !CORRECTIONS.contains(report.text(Tag.EXEC_TYPE))) {
            return;
        }
        if (instrument != null) {
            instrument.addTrade(sign * (filled - known), ticks(instrument, report, filled - known));
            if (filled > known) {
                protection.fill(instrument.id(), sign * (filled - known));
            }
            feesMicros += report.has(Tag.COMMISSION) ? report.micros(Tag.COMMISSION) : 0;
        }
        journal.setTraded(order, instrument == null ? Listed.name(report) : instrument.name(), sign * filled);
    }

    /** If the report of a trade itself is missing, only its order's average price is known. */
    private static long ticks(Listed instrument, Fields report, long lots) {
        if (report.has(Tag.LAST_PX) && report.whole(Tag.LAST_QTY, 0) == lots) {
            return report.ticks(Tag.LAST_PX, instrument.tick);
        }
        Tag tag = report.has(Tag.AVG_PX) ? Tag.AVG_PX : Tag.PRICE;
        return report.decimal(tag)
                .divide(instrument.tick, 0, RoundingMode.HALF_EVEN)
                .longValueExact();
    }

    /** The venue is about to tell all positions. */
    void clearPositions() {
        positions.clear();
        listed.forEach(each -> each.setLots(0));
    }

    /** Takes in a PositionReport, about one instrument or several. */
    void setPosition(Fields report) {
        for (Fields entry : report.group(Tag.NO_POSITIONS)) {
            Fields names = entry.has(Tag.SYMBOL) ? entry : report;
            Listed about = byName(names);
            positions.add(about == null ? Listed.name(names) : about.name(), entry);
            if (about != null) {
                about.setLots(positions.lots(about).orElseThrow());
            }
        }
    }

    /** Contracts expire by venue time, which at a Calx demo or rehearsal is not the time of day. */
    private void followVenueTime(Fields row) {
        Matcher time = VENUE_TIME.matcher(row.text(Tag.TEXT));
        try {
            venueOffsetMs = time.find() ? Fields.time(time.group(1)).toEpochMilli() - nowMs() : 0;
        } catch (DateTimeException e) {
            venueOffsetMs = 0;
        }
    }

    private long nowMs() {
        try {
            return Fields.time(sendingTime).toEpochMilli();
        } catch (DateTimeException e) {
            return System.currentTimeMillis();
        }
    }

    Picture picture(long ageNs, ListedMonths months, boolean quotesFutures) {
        long nowMs = nowMs() + venueOffsetMs;
        marks.update(listed, nowMs);
        long valueMicros = listed.stream().mapToLong(Listed::valueMicros).sum();
        return new Picture(
                TimeUnit.MILLISECONDS.toNanos(nowMs),
                ageNs,
                (int) TimeUnit.MILLISECONDS.toDays(nowMs),
                valueMicros - feesMicros,
                feesMicros,
                listed.stream().mapToLong(Listed::transferredMicros).sum(),
                quotesFutures ? months.futuresAt(nowMs, listed) : months.at(nowMs, listed));
    }
}
