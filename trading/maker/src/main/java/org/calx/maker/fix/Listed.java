package org.calx.maker.fix;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.MisfitException;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.model.Side;

/** A future or an option as the venue lists it, with its book and what is held. Lots are contracts. */
final class Listed implements ListedInstrument {
    private static final int MICRO_DIGITS = 6;

    /** Options, and in FIX 5.0 options on futures. */
    private static final Set<String> OPTION_TYPES = Set.of("OPT", "OOF");

    /** Multileg instruments, and options on them. */
    private static final Set<String> OTHER_TYPES = Set.of("MLEG", "OOC");

    final Book book = new Book();
    final BigDecimal tick;
    private final int id;
    private final String symbol;
    private final String securityId;
    private final String securityIdSource;
    private final String product;
    private final long expiryMs;
    private final int units;
    private final boolean isOption;
    private final boolean isCall;
    private final long strikeMicros;
    boolean hasMarketData = true;
    private boolean isOpen = true;
    private long markMicros;
    private long transferredLots;
    private long transferredMicros;
    private long lots;
    private long paidTicks;

    /** From an entry of a list. @param ticks by product, for a row without one @throws MisfitException if it cannot be taken in exactly */
    Listed(int id, Fields row, Map<String, BigDecimal> ticks) {
        this.id = id;
        symbol = row.text(Tag.SYMBOL);
        securityId = row.text(Tag.SECURITY_ID);
        securityIdSource = row.text(Tag.SECURITY_ID_SOURCE);
        product = product(row);
        tick = tick(row, ticks.get(product));
        expiryMs = expiryMs(row);
        long multiplier = row.whole(Tag.CONTRACT_MULTIPLIER, 1);
        if (multiplier < 1 || multiplier > Integer.MAX_VALUE) {
            throw new MisfitException(Tag.CONTRACT_MULTIPLIER, row.text(Tag.CONTRACT_MULTIPLIER), "out of range");
        }
        units = (int) multiplier;
        isOption = isOption(row);
        isCall = isOption && isCall(row);
        strikeMicros = isOption ? row.micros(Tag.STRIKE_PRICE) : 0;
    }

    private static BigDecimal tick(Fields row, BigDecimal configured) {
        Tag tag = row.has(Tag.TICK_INCREMENT) && !row.has(Tag.MIN_PRICE_INCREMENT)
                ? Tag.TICK_INCREMENT
                : Tag.MIN_PRICE_INCREMENT;
        if (!row.has(tag)) {
            if (configured == null) {
                throw new MisfitException(
                        tag + " is missing; set ticks." + product(row) + " of this venue to the price increment");
            }
            return configured;
        }
        if (row.micros(tag) <= 0) {
            throw new MisfitException(tag, row.text(tag), "not above 0");
        }
        return row.decimal(tag);
    }

    /** Whether a row is a future or an option. Spreads have the CFICode of their legs, so their SecurityType is looked at first. */
    static boolean isKnown(Fields row) {
        boolean isFuture =
                row.is(Tag.SECURITY_TYPE, "FUT") || row.text(Tag.CFI_CODE).startsWith("F");
        return !OTHER_TYPES.contains(row.text(Tag.SECURITY_TYPE)) && (isFuture || isOption(row));
    }

    private static boolean isOption(Fields row) {
        return OPTION_TYPES.contains(row.text(Tag.SECURITY_TYPE))
                || row.text(Tag.CFI_CODE).startsWith("O");
    }

    private static boolean isCall(Fields row) {
        if (row.has(Tag.PUT_OR_CALL)) {
            return row.whole(Tag.PUT_OR_CALL) == 1;
        }
        String code = row.text(Tag.CFI_CODE);
        if (!code.startsWith("OC") && !code.startsWith("OP")) {
            throw new MisfitException(Tag.PUT_OR_CALL, "", "");
        }
        return code.startsWith("OC");
    }

    /** What an instrument is on: its group, or what its symbol begins with. */
    static String product(Fields row) {
        String group = row.text(Tag.SECURITY_GROUP);
        return group.isEmpty() ? row.text(Tag.SYMBOL).split("-", 2)[0] : group;
    }

    private static long expiryMs(Fields row) {
        Tag tag = row.has(Tag.MATURITY_DATE) ? Tag.MATURITY_DATE : Tag.MATURITY_MONTH_YEAR;
        try {
            LocalDate date = LocalDate.parse(row.text(tag), DateTimeFormatter.BASIC_ISO_DATE);
            // A time may have a zone, and seconds.
            String time = row.text(Tag.MATURITY_TIME).replaceAll("(Z|[+-][0-9:]+)$", "");
            String zone = row.text(Tag.MATURITY_TIME).substring(time.length());
            return time.isEmpty()
                    ? date.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli()
                    : date.atTime(LocalTime.parse(time))
                            .toInstant(zone.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(zone))
                            .toEpochMilli();
        } catch (DateTimeException e) {
            throw new MisfitException(tag, row.text(tag), "not a day with its year and month");
        }
    }

    /** What it is called in messages. */
    Map<Tag, String> names() {
        Map<Tag, String> names = new EnumMap<>(Tag.class);
        names.put(Tag.SYMBOL, symbol);
        if (!securityId.isEmpty()) {
            names.put(Tag.SECURITY_ID, securityId);
            names.put(Tag.SECURITY_ID_SOURCE, securityIdSource);
        }
        return names;
    }

    @Override
    public String symbol() {
        return symbol;
    }

    /** What no other instrument of the venue is called. */
    String name() {
        return securityId.isEmpty() ? symbol : securityId;
    }

    /** The name that messages with this field have. */
    static String name(Fields fields) {
        return fields.has(Tag.SECURITY_ID) ? fields.text(Tag.SECURITY_ID) : fields.text(Tag.SYMBOL);
    }

    BigDecimal price(long ticks) {
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    void setOpen(boolean opens) {
        isOpen = opens;
    }

    void setLots(long held) {
        transferredLots += held - lots;
        lots = held;
    }

    void addTrade(long signedLots, long ticks) {
        lots += signedLots;
        paidTicks += signedLots * ticks;
    }

    /** Sets the mark, unless it is 0 for none. Lots that came without a trade are valued at their first mark. */
    void setMark(long micros) {
        if (micros != 0) {
            markMicros = micros;
            transferredMicros += transferredLots * micros * units;
            transferredLots = 0;
        }
    }

    /** What lots were worth when they came without a trade, as in a position report. It is part of {@link #valueMicros}, and no P&amp;L. */
    long transferredMicros() {
        return transferredMicros;
    }

    /** What it has brought or cost so far, at its mark. */
    long valueMicros() {
        return (lots * markMicros() - paidTicks * tickMicros()) * units;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String product() {
        return product;
    }

    @Override
    public long expiryMs() {
        return expiryMs;
    }

    @Override
    public long tickMicros() {
        return tick.movePointRight(MICRO_DIGITS).longValueExact();
    }

    @Override
    public int unitsPerLot() {
        return units;
    }

    @Override
    public boolean isOption() {
        return isOption;
    }

    @Override
    public boolean isCall() {
        return isCall;
    }

    @Override
    public long strikeMicros() {
        return strikeMicros;
    }

    @Override
    public boolean isOpen() {
        return isOpen && hasMarketData;
    }

    /** As of the last picture; see {@link Marks}. */
    @Override
    public long markMicros() {
        return markMicros;
    }

    @Override
    public long bestTicks(Side side) {
        return book.bestTicks(side);
    }

    @Override
    public long bestLots(Side side) {
        return book.bestLots(side);
    }

    @Override
    public Holding holding() {
        return new Holding(lots, paidTicks);
    }

    /** Tells who has asked of two orders in the book. It is indicative: what trades are the orders. */
    Outgoing quote(String requestId, Picture.Quote bid, Picture.Quote ask) {
        Outgoing quote = new Outgoing("S")
                .setIfAny(Tag.QUOTE_REQ_ID, requestId)
                .set(Tag.QUOTE_TYPE, "0")
                .set(Tag.BID_PX, price(bid.priceTicks()))
                .set(Tag.BID_SIZE, bid.lots())
                .set(Tag.OFFER_PX, price(ask.priceTicks()))
                .set(Tag.OFFER_SIZE, ask.lots())
                .setTime();
        names().forEach(quote::set);
        return quote;
    }
}
