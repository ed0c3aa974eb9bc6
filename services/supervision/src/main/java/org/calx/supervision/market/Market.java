package org.calx.supervision.market;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.annotation.Internal;
import org.calx.api.event.ExchangeEvent.BlockTraded;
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
import org.calx.api.event.ExchangeEvent.OrderRested;
import org.calx.api.event.ExchangeEvent.OrderShown;
import org.calx.api.event.ExchangeEvent.OrderWaiting;
import org.calx.api.event.ExchangeEvent.PositionChanged;
import org.calx.api.event.ExchangeEvent.Posted;
import org.calx.api.event.ExchangeEvent.ProductDefined;
import org.calx.api.event.ExchangeEvent.ProductParametersSet;
import org.calx.api.event.ExchangeEvent.QuoteAnswered;
import org.calx.api.event.ExchangeEvent.RequirementChanged;
import org.calx.api.event.ExchangeEvent.SettlementPriceSet;
import org.calx.api.event.ExchangeEvent.SpreadOrderFilled;
import org.calx.api.event.ExchangeEvent.Trade;
import org.calx.api.event.ExchangeEvent.ValuationSet;
import org.calx.api.event.ExchangeEvent.VenueClockSet;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** The venue's state after the events so far. It ignores events about instruments and orders that it does not know. */
public final class Market implements Stateful {
    private final Map<Integer, Book> books = new TreeMap<>();
    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    private final Int2IntHashMap groups = new Int2IntHashMap(Integer.MIN_VALUE);
    private final StandingEvents standing = new StandingEvents();

    private final Cash cash = new Cash();
    private final Conduct conduct;
    private long nowNs;
    private int day;
    private final Map<Integer, Integer> settledDays = new HashMap<>();
    private boolean inImage;

    /** A market that reports to this listener. */
    public Market(Conduct conduct) {
        this.conduct = conduct;
    }

    /** The log time of the current event. */
    public long nowNs() {
        return nowNs;
    }

    /** The latest business date of any market, in days since 1970-01-01. */
    public int day() {
        return day;
    }

    /** Whether the current event repeats state in an image, rather than changing it. */
    public boolean isInImage() {
        return inImage;
    }

    /** Whether the current event is part of {@link #carry}, which has no time. */
    public boolean isCarrying() {
        return nowNs == 0;
    }

    /** An account's cash and unrealised P&amp;L, as the exchange counts them. */
    public long equityMicros(int accountId, Currency currency) {
        return cash.balanceMicros(accountId, currency)
                + books.values().stream()
                        .filter(book -> book.product.currency() == currency)
                        .mapToLong(book -> book.unrealisedMicros(accountId))
                        .sum();
    }

    /** The venue time at this log time. */
    public long venueNs(long logNs) {
        return latest(VenueClockSet.class, 0)
                .map(clock -> clock.venueBaseNs()
                        + BigInteger.valueOf(logNs - clock.logBaseNs())
                                .multiply(BigInteger.valueOf(clock.rateNumerator()))
                                .divide(BigInteger.valueOf(clock.rateDenominator()))
                                .longValue())
                .orElse(logNs);
    }

    /** The control group of an account: itself, unless it has been pooled. */
    public int group(int accountId) {
        return groups.getOrDefault(accountId, accountId);
    }

    /** An instrument; null if it is not listed. */
    public Book book(int instrumentId) {
        return books.get(instrumentId);
    }

    /** The listed instruments, by id. */
    public Collection<Book> books() {
        return books.values();
    }

    /** A working order; null if there is none. */
    public Order order(long orderId) {
        return orders.get(orderId);
    }

    /** The latest event of a kind about a subject: an id, a name, or a list of account and product or currency. */
    public <T extends Record> Optional<T> latest(Class<T> kind, Object subject) {
        return Optional.ofNullable(standing.get(kind, standing.subject(subject)));
    }

    /** The phase of an instrument's market. */
    public MarketPhase phase(Book book) {
        MarketPhaseChanged changed = standing.get(MarketPhaseChanged.class, book.product.marketId());
        return changed == null || changed.phase() == null ? MarketPhase.CLOSED : changed.phase();
    }

    /** The ticks in a base tick of the instrument's product, which the rules' thresholds count. */
    @Internal
    public int baseTicks(Book book) {
        ProductParametersSet set = standing.get(ProductParametersSet.class, book.product.productId());
        return set == null ? 1 : set.parameters().baseTicks();
    }

    /** Whether the account is an approved hedger in the instrument's product. */
    public boolean isHedger(int accountId, Book book) {
        HedgerSet set = standing.get(HedgerSet.class, StandingEvents.pair(accountId, book.product.productId()));
        return set != null && set.hedger();
    }

    /** Whether the account has a quoting obligation in the instrument's product. */
    public boolean isMaker(int accountId, Book book) {
        MakerDutySet set = standing.get(MakerDutySet.class, StandingEvents.pair(accountId, book.product.productId()));
        return set != null && set.duty().minimumLots() > 0;
    }

    /** Events that bring an empty market to this state, without the day's trading. */
    public List<Record> carry() {
        List<Record> events = standing.all();
        events.addAll(cash.carry());
        books.values().forEach(book -> book.carry(events));
        orders.values().stream()
                .filter(order -> !order.resting)
                .sorted(Comparator.comparingLong(order -> order.id))
                .forEach(order -> events.add(Carried.of(order)));
        if (inImage) {
            events.add(new ImageBegin(0));
        }
        return events;
    }

    @Override
    public void transfer(StateTransfer state) {
        List<Record> events = state.all(standing.all(), state::plain);
        if (state.isRestoring()) {
            events.forEach(this::applyStanding);
        }
        state.all(books, book -> Book.transfer(state, book));
        books.values().forEach(book -> book.transferOrders(state));
        state.all(orders, order -> Order.transfer(state, order));
        state.all(settledDays, state::plain);
        state.into(cash);
        nowNs = state.of(nowNs);
        day = state.of(day);
        inImage = state.of(inImage);
    }

    /** Applies an event of the exchange or one of the {@link Facts}. */
    public void apply(long timeNs, Record event) {
        nowNs = timeNs;
        inImage = event instanceof ImageBegin || inImage && !(event instanceof ImageEnd);
        if (!mayBeImageRow(event)) {
            conduct.saw(event);
        }
        switch (event) {
            case RequirementChanged e -> standing.put(e);
            case OrderAccepted e -> enter(e);
            case OrderRested e
            when orders.containsKey(e.orderId()) -> rest(orders.get(e.orderId()), e.priceTicks(), e.remainingLots());
            case OrderCancelled e
            when orders.containsKey(e.orderId()) -> {
                Order order = orders.get(e.orderId());
                conduct.cancelled(order, e.reason());
                fill(order, order.remainingLots, 0);
            }
            case OrderAmended e -> with(orders.get(e.orderId()), order -> amend(order, e));
            case Trade e when book(e.instrumentId()) != null -> trade(book(e.instrumentId()), e);
            case BlockTraded e ->
                with(
                        books.get(e.instrumentId()),
                        book -> conduct.traded(
                                offBook(book, e.buyerAccountId(), Side.BUY, e),
                                offBook(book, e.sellerAccountId(), Side.SELL, e),
                                false));
            case SpreadOrderFilled e ->
                with(orders.get(e.orderId()), order -> fill(order, e.quantityLots(), e.remainingLots()));
            case OrderQualified e -> with(orders.get(e.orderId()), order -> order.displayLots = e.displayLots());
            case QuoteAnswered e -> {
                with(orders.get(e.bidOrderId()), order -> order.isQuote = true);
                with(orders.get(e.askOrderId()), order -> order.isQuote = true);
            }
            case OrderShown e -> with(orders.get(e.orderId()), order -> show(order, e.shownLots()));
            case PositionChanged e
            when book(e.instrumentId()) != null -> book(e.instrumentId()).hold(e, group(e.accountId()));
            case MarkSet e -> with(books.get(e.instrumentId()), book -> book.mark(e.markMicros()));
            case ValuationSet e -> with(books.get(e.instrumentId()), book -> book.revalue(e.priceMicros()));
            case Posted e -> cash.post(e);
            case ImageBalance e -> cash.set(e.accountId(), e.currency(), e.balanceMicros());
            case Carried e -> open(e);
            case ImageOrder e -> open(Carried.of(e));
            case OrderWaiting e -> open(Carried.of(e));
            default -> applyStanding(event);
        }
    }

    /** Commands go on during an image. Of what the rules look at, only positions and old settlement prices are also its rows. */
    private boolean mayBeImageRow(Record event) {
        if (event instanceof SettlementPriceSet e) {
            int before = settledDays.getOrDefault(e.instrumentId(), day - 1);
            settledDays.put(e.instrumentId(), e.businessDay());
            return inImage && e.businessDay() <= before;
        }
        return inImage && event instanceof PositionChanged;
    }

    private void applyStanding(Record event) {
        standing.put(event);
        switch (event) {
            case InstrumentListed e -> list(e.instrument());
            case InstrumentExpired e ->
                with(books.remove(e.instrumentId()), book -> orders.values().stream()
                        .filter(order -> order.book == book)
                        .toList()
                        .forEach(order -> orders.remove(order.id)));
            case MarketPhaseChanged e -> day = Math.max(day, e.businessDay());
            case Facts.GroupSet e -> regroup(e);
            default -> {}
        }
    }

    private void list(InstrumentSpec spec) {
        latest(ProductDefined.class, spec.productId())
                .ifPresent(defined -> books.putIfAbsent(spec.instrumentId(), new Book(spec, defined.product())));
    }

    private void regroup(Facts.GroupSet e) {
        for (Book book : books.values()) {
            book.pool(group(e.accountId()), -book.position(e.accountId()));
            book.pool(e.groupId(), book.position(e.accountId()));
        }
        groups.put(e.accountId(), e.groupId());
    }

    private void enter(OrderAccepted e) {
        Book book = books.get(e.instrumentId());
        if (book != null && !orders.containsKey(e.orderId())) {
            Order order =
                    new Order(e.orderId(), e.accountId(), group(e.accountId()), book, e.side(), e.timeInForce(), nowNs);
            order.priceTicks = e.priceTicks();
            order.quantityLots = e.quantityLots();
            order.remainingLots = e.quantityLots();
            orders.put(order.id, order);
            conduct.entered(order);
        }
    }

    /** Ignores an order that is known already, as in a state image. */
    private void open(Carried e) {
        Book book = books.get(e.instrumentId());
        if (book == null || orders.containsKey(e.orderId())) {
            return;
        }
        Order order = new Order(
                e.orderId(), e.accountId(), group(e.accountId()), book, e.side(), e.timeInForce(), e.enteredNs());
        order.priceTicks = e.priceTicks();
        order.quantityLots = e.quantityLots();
        order.remainingLots = e.remainingLots();
        order.displayLots = e.displayLots();
        orders.put(order.id, order);
        if (e.shownLots() > 0) {
            rest(order, e.priceTicks(), e.remainingLots());
            order.shownLots = e.shownLots();
            order.restedNs = e.restedNs();
        }
    }

    private void rest(Order order, long priceTicks, long remainingLots) {
        leave(order);
        order.priceTicks = priceTicks;
        order.remainingLots = remainingLots;
        order.shownLots = order.displayLots > 0 ? Math.min(order.displayLots, remainingLots) : remainingLots;
        order.firstShownLots = order.shownLots;
        order.restedNs = nowNs;
        conduct.rested(order);
        order.book.add(order);
    }

    private void show(Order order, long lots) {
        if (order.resting && order.shownLots == 0) {
            rest(order, order.priceTicks, order.remainingLots);
        }
        order.shownLots = order.resting ? lots : 0;
    }

    private void leave(Order order) {
        if (order.resting) {
            conduct.left(order);
            order.book.remove(order);
            order.shownLots = 0;
        }
    }

    private void amend(Order order, OrderAmended e) {
        conduct.amended(order, e.priceTicks(), e.remainingLots());
        if (!e.priorityKept() || e.priceTicks() != order.priceTicks) {
            leave(order);
        }
        order.priceTicks = e.priceTicks();
        order.quantityLots = e.quantityLots();
        fill(order, 0, e.remainingLots());
    }

    private void fill(Order order, long lots, long remainingLots) {
        order.remainingLots = remainingLots;
        order.shownLots = Math.clamp(order.shownLots - lots, 0, remainingLots);
        if (remainingLots == 0) {
            leave(order);
            orders.remove(order.id);
        }
    }

    private void trade(Book book, Trade e) {
        long moved = book.volumeLots == 0 ? 0 : e.priceTicks() - book.lastTicks;
        Fill taker = onBook(book, e, e.aggressorAccountId(), e.aggressorOrderId(), true, moved);
        Fill maker = onBook(book, e, e.restingAccountId(), e.restingOrderId(), false, moved);
        if (book.spec.spread() == null) {
            conduct.traded(taker.side() == Side.BUY ? taker : maker, taker.side() == Side.BUY ? maker : taker, true);
        }
        book.lastTicks = e.priceTicks();
        book.volumeLots += e.quantityLots();
        if (taker.order() != null) {
            fill(taker.order(), e.quantityLots(), e.aggressorRemainingLots());
        }
        if (maker.order() != null) {
            fill(maker.order(), e.quantityLots(), e.restingRemainingLots());
        }
    }

    private Fill onBook(Book book, Trade e, int accountId, long orderId, boolean aggressor, long moved) {
        Order order = orders.get(orderId);
        return new Fill(
                book,
                accountId,
                group(accountId),
                aggressor ? e.aggressorSide() : e.aggressorSide().opposite(),
                e.priceTicks(),
                e.quantityLots(),
                orderId,
                order != null && order.book == book ? order : null,
                aggressor,
                moved,
                nowNs);
    }

    private Fill offBook(Book book, int accountId, Side side, BlockTraded e) {
        return new Fill(
                book, accountId, group(accountId), side, e.priceTicks(), e.quantityLots(), 0, null, false, 0, nowNs);
    }

    private static <T> void with(T known, Consumer<T> action) {
        if (known != null) {
            action.accept(known);
        }
    }
}
