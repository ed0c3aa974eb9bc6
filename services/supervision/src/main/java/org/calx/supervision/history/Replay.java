package org.calx.supervision.history;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.calx.api.event.ExchangeEvent.AccountAssigned;
import org.calx.api.event.ExchangeEvent.BlockProposed;
import org.calx.api.event.ExchangeEvent.BlockTraded;
import org.calx.api.event.ExchangeEvent.BlockWithdrawn;
import org.calx.api.event.ExchangeEvent.HedgerSet;
import org.calx.api.event.ExchangeEvent.ImageBalance;
import org.calx.api.event.ExchangeEvent.ImageBegin;
import org.calx.api.event.ExchangeEvent.ImageEnd;
import org.calx.api.event.ExchangeEvent.ImageOrder;
import org.calx.api.event.ExchangeEvent.InstrumentExpired;
import org.calx.api.event.ExchangeEvent.InstrumentListed;
import org.calx.api.event.ExchangeEvent.MakerDutySet;
import org.calx.api.event.ExchangeEvent.MarkSet;
import org.calx.api.event.ExchangeEvent.MarketPhaseChanged;
import org.calx.api.event.ExchangeEvent.OrderAccepted;
import org.calx.api.event.ExchangeEvent.OrderAmended;
import org.calx.api.event.ExchangeEvent.OrderCancelled;
import org.calx.api.event.ExchangeEvent.OrderQualified;
import org.calx.api.event.ExchangeEvent.OrderRejected;
import org.calx.api.event.ExchangeEvent.OrderRested;
import org.calx.api.event.ExchangeEvent.OrderShown;
import org.calx.api.event.ExchangeEvent.OrderWaiting;
import org.calx.api.event.ExchangeEvent.PositionChanged;
import org.calx.api.event.ExchangeEvent.PositionMoved;
import org.calx.api.event.ExchangeEvent.Posted;
import org.calx.api.event.ExchangeEvent.ProductDefined;
import org.calx.api.event.ExchangeEvent.ProductParametersSet;
import org.calx.api.event.ExchangeEvent.ProtocolVersionSet;
import org.calx.api.event.ExchangeEvent.QuoteAnswered;
import org.calx.api.event.ExchangeEvent.RequirementChanged;
import org.calx.api.event.ExchangeEvent.RiskRulesSet;
import org.calx.api.event.ExchangeEvent.SettlementExplained;
import org.calx.api.event.ExchangeEvent.SettlementPriceSet;
import org.calx.api.event.ExchangeEvent.SpreadOrderFilled;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.api.event.ExchangeEvent.TradeAdjusted;
import org.calx.api.event.ExchangeEvent.TradeBusted;
import org.calx.api.event.ExchangeEvent.ValuationSet;
import org.calx.api.event.ExchangeEvent.VenueClockSet;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.EventFields;
import org.calx.supervision.market.Carried;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Facts;
import org.calx.supervision.market.Market;

/** Replays the audit log from the start of a business date, a page in each transaction, so that it never holds the store for long. */
public final class Replay {
    /** The table of business dates: where each begins in the log, and the market at that moment. */
    public static final String TABLE =
            "CREATE TABLE market_day (day INTEGER PRIMARY KEY, first_leaf BIGINT NOT NULL, carry BYTEA NOT NULL);";

    /** As much as a segment of the log holds. */
    private static final int PAGE = 4_096;

    private static final Map<String, Class<?>> KINDS = Stream.of(
                    OrderAccepted.class,
                    OrderRested.class,
                    OrderAmended.class,
                    OrderCancelled.class,
                    OrderQualified.class,
                    OrderShown.class,
                    OrderWaiting.class,
                    OrderRejected.class,
                    QuoteAnswered.class,
                    ImageBegin.class,
                    ImageEnd.class,
                    ImageOrder.class,
                    Trade.class,
                    SpreadOrderFilled.class,
                    BlockProposed.class,
                    BlockWithdrawn.class,
                    BlockTraded.class,
                    TradeBusted.class,
                    TradeAdjusted.class,
                    PositionChanged.class,
                    PositionMoved.class,
                    MarkSet.class,
                    ValuationSet.class,
                    Posted.class,
                    ImageBalance.class,
                    ProductDefined.class,
                    ProductParametersSet.class,
                    RiskRulesSet.class,
                    InstrumentListed.class,
                    InstrumentExpired.class,
                    SettlementPriceSet.class,
                    SettlementExplained.class,
                    MarketPhaseChanged.class,
                    VenueClockSet.class,
                    ProtocolVersionSet.class,
                    RequirementChanged.class,
                    AccountAssigned.class,
                    HedgerSet.class,
                    MakerDutySet.class,
                    Carried.class,
                    Facts.SelfTrade.class,
                    Facts.GroupSet.class,
                    Facts.RuleSet.class,
                    Facts.ClientOrderReceived.class,
                    Facts.IndexInfluence.class)
            .collect(Collectors.toMap(Class::getSimpleName, kind -> kind));

    /** An entry of the log. @param event null unless the market or a rule has a use for its kind */
    public record Step(AuditLog.Logged logged, Map<String, String> fields, long timeNs, Record event) {
        /** Decodes an entry. */
        public static Step of(AuditLog.Logged logged) {
            Map<String, String> fields = logged.entry().fields();
            return new Step(logged, fields, Long.parseLong(fields.get("timeNs")), decode(fields));
        }

        /** A field that is a whole number; 0 if it is missing. */
        public long number(String name) {
            return Long.parseLong(fields.getOrDefault(name, "0"));
        }

        /** Whether it is the last event of a command or a timer's tick. */
        public boolean endsCommand() {
            return logged.kind().equals("CommandResult") || logged.kind().equals("TimerFired");
        }
    }

    private final List<Record> carry;

    private final long to;
    private long next;

    private Replay(Transaction transaction, String condition, long value, long to) {
        long from = transaction.number("SELECT MAX(first_leaf) FROM market_day WHERE " + condition, value);
        carry = transaction
                .first("SELECT carry FROM market_day WHERE first_leaf = ?", row -> decode(row.getBytes(1)), from)
                .orElse(List.of());
        next = from;
        this.to = to;
    }

    /** These business dates, both included; nothing if the log has none of them. */
    public static Replay ofDays(Transaction transaction, long firstDay, long lastDay) {
        long first =
                transaction.number("SELECT MIN(day) FROM market_day WHERE day >= ? AND day <= ?", firstDay, lastDay);
        long after = transaction.number("SELECT MIN(first_leaf) FROM market_day WHERE day > ?", lastDay);
        // A date's first leaf follows the event that began it, which is no part of the date before.
        return new Replay(
                transaction, "day = ?", first, first == 0 ? 0 : after == 0 ? AuditLog.size(transaction) : after - 1);
    }

    /** From the start of the business date of one entry up to another, excluded. */
    public static Replay around(Transaction transaction, long leaf, long toLeaf) {
        return new Replay(transaction, "first_leaf <= ?", leaf, toLeaf);
    }

    /** Passes on those entries from one leaf up to another that the market or a rule has a use for. */
    public static void events(Transaction transaction, long from, long to, Consumer<Step> taker) {
        AuditLog.read(transaction, from, to, logged -> {
            if (KINDS.containsKey(logged.kind())) {
                taker.accept(Step.of(logged));
            }
        });
    }

    /** Stores the start of a business date. */
    public static void beginDay(Transaction transaction, long firstLeaf, Market market) {
        beginDay(transaction, firstLeaf, market.day(), market.carry());
    }

    /** The same with all that surveillance carries into it. */
    public static void beginDay(Transaction transaction, long firstLeaf, int day, List<Record> carry) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            ApiJson.MAPPER.writeValue(
                    out,
                    carry.stream().map(event -> EventFields.of(0, 0, event)).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        transaction.update("INSERT INTO market_day VALUES (?, ?, ?)", day, firstLeaf, bytes.toByteArray());
    }

    /** Whether replays pass on events of this kind. The live run must use no others. */
    public static boolean uses(Record event) {
        return KINDS.containsKey(event.getClass().getSimpleName());
    }

    /** The market at the start. */
    public List<Record> carry() {
        return carry;
    }

    /** A market at the start that reports to this listener. */
    public Market market(Conduct conduct) {
        Market market = new Market(conduct);
        carry.forEach(event -> market.apply(0, event));
        return market;
    }

    /** Passes on the next page. @return whether more is to come */
    public boolean advance(Transaction transaction, Consumer<Step> taker) {
        long end = Math.min(to, next - next % PAGE + PAGE);
        AuditLog.read(transaction, next, end, logged -> taker.accept(Step.of(logged)));
        next = end;
        return next < to;
    }

    /** Passes on all that is left. */
    public void finish(Store store, Consumer<Step> taker) {
        boolean more = true;
        while (more) {
            List<Step> page = new ArrayList<>();
            more = store.transact(transaction -> advance(transaction, page::add));
            page.forEach(taker);
        }
    }

    private static Record decode(Map<String, String> fields) {
        Class<?> kind = KINDS.get(fields.get("event"));
        return kind == null ? null : (Record) EventFields.read(kind, fields);
    }

    private static List<Record> decode(byte[] carry) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(carry))) {
            return Stream.of(ApiJson.MAPPER.readValue(in, String[][].class))
                    .map(fields -> decode(Stream.of(fields)
                            .map(field -> field.split("=", 2))
                            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
