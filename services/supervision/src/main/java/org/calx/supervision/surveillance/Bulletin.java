package org.calx.supervision.surveillance;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.calx.api.event.ExchangeEvent.SettlementPriceSet;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.service.method.Field;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;
import org.calx.support.Money;

/** The day's public figures for each instrument. It samples the open books once a second, and alerts when one thins. */
public final class Bulletin implements Conduct, Stateful {
    private static final int LEVELS = 5;
    private static final int MIN_SAMPLES = 300;
    private static final int THIN_SAMPLES = 30;
    private static final double THIN_SHARE = 0.2;

    /** One instrument's day. */
    public record Line(
            @Field("The instrument.") String instrumentName,
            @Field("The first price on the book.") Optional<BigDecimal> open,
            @Field("The highest.") Optional<BigDecimal> high,
            @Field("The lowest.") Optional<BigDecimal> low,
            @Field("The last.") Optional<BigDecimal> close,
            @Field("The settlement price.") Optional<BigDecimal> settlement,

            @Field(value = "Volume on the book, before corrections.", unit = "lots")
            long volume,

            @Field(value = "Volume of blocks.", unit = "lots")
            long blockVolume,

            @Field(value = "Open interest.", unit = "lots") long openInterest,

            @Field(value = "Mean bid-ask spread.", unit = "ticks")
            Optional<BigDecimal> spreadTicks,

            @Field(value = "Mean size shown on the five best levels of both sides.", unit = "lots")
            Optional<BigDecimal> depthLots,

            @Field(value = "Price change in the taker's direction for each 100 lots.", unit = "ticks")
            Optional<BigDecimal> impactTicks) {}

    private static final class Day implements Stateful {
        LongSummaryStatistics prices = new LongSummaryStatistics();
        Book book;
        long openTicks;
        Long settlementMicros;
        long blockLots;
        long pushedTicks;
        long spreadTicks;
        long twoSidedSamples;
        long depthLots;
        long samples;
        int thinSamples;

        @Override
        public void transfer(StateTransfer state) {
            prices = new LongSummaryStatistics(
                    state.of(prices.getCount()),
                    state.of(prices.getMin()),
                    state.of(prices.getMax()),
                    state.of(prices.getSum()));
            book = Book.transfer(state, book);
            settlementMicros = state.plain(settlementMicros);
            openTicks = state.of(openTicks);
            blockLots = state.of(blockLots);
            pushedTicks = state.of(pushedTicks);
            spreadTicks = state.of(spreadTicks);
            twoSidedSamples = state.of(twoSidedSamples);
            depthLots = state.of(depthLots);
            samples = state.of(samples);
            thinSamples = state.of(thinSamples);
        }
    }

    private final Watch watch;
    private final Map<String, Day> days = new TreeMap<>();
    private long sampledNs;

    Bulletin(Watch watch) {
        this.watch = watch;
    }

    private Day of(Book book) {
        Day day = days.computeIfAbsent(book.spec.symbol(), symbol -> new Day());
        day.book = book;
        return day;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        Day day = of(buy.book());
        if (onBook) {
            day.openTicks = day.prices.getCount() == 0 ? buy.priceTicks() : day.openTicks;
            day.prices.accept(buy.priceTicks());
            day.pushedTicks += buy.aggressor() ? buy.movedTicks() : -buy.movedTicks();
        } else {
            day.blockLots += buy.lots();
        }
    }

    @Override
    public void saw(Record event) {
        if (event instanceof SettlementPriceSet e && watch.market.book(e.instrumentId()) != null) {
            of(watch.market.book(e.instrumentId())).settlementMicros = e.priceMicros();
        }
        if (watch.market.nowNs() - sampledNs >= Watch.SECOND_NS) {
            sampledNs = watch.market.nowNs();
            watch.market.books().stream()
                    .filter(book -> watch.market.phase(book) == MarketPhase.OPEN)
                    .forEach(this::sample);
        }
    }

    private void sample(Book book) {
        Day day = of(book);
        long depth = book.depth(Side.BUY, LEVELS, order -> true) + book.depth(Side.SELL, LEVELS, order -> true);
        if (book.best(Side.BUY) != null && book.best(Side.SELL) != null) {
            day.spreadTicks += book.best(Side.SELL) - book.best(Side.BUY);
            day.twoSidedSamples++;
        }
        boolean thin = day.samples >= MIN_SAMPLES && depth < THIN_SHARE * day.depthLots / day.samples;
        day.thinSamples = thin ? day.thinSamples + 1 : 0;
        if (day.thinSamples == THIN_SAMPLES) {
            watch.raise(
                    "thin_liquidity",
                    0,
                    book,
                    List.of(),
                    "The book shows %d lots; the day's mean is %d.",
                    depth,
                    day.depthLots / day.samples);
        }
        day.depthLots += depth;
        day.samples++;
    }

    /** The instruments with orders, trades or open interest, by name. */
    public List<Line> lines() {
        watch.market.books().forEach(this::of);
        return days.values().stream()
                .filter(day -> day.depthLots + day.book.volumeLots + day.blockLots + day.book.openInterestLots > 0)
                .map(day -> {
                    Book book = day.book;
                    LongFunction<Optional<BigDecimal>> price =
                            ticks -> Optional.of(book.price(ticks)).filter(any -> day.prices.getCount() > 0);
                    return new Line(
                            book.spec.symbol(),
                            price.apply(day.openTicks),
                            price.apply(day.prices.getMax()),
                            price.apply(day.prices.getMin()),
                            price.apply(book.lastTicks),
                            Optional.ofNullable(day.settlementMicros).map(micros -> new Money(micros).shortest()),
                            book.volumeLots,
                            day.blockLots,
                            book.openInterestLots,
                            mean(day.spreadTicks, day.twoSidedSamples),
                            mean(day.depthLots, day.samples),
                            mean(100 * day.pushedTicks, book.volumeLots));
                })
                .toList();
    }

    private static Optional<BigDecimal> mean(long sum, long count) {
        return count == 0
                ? Optional.empty()
                : Optional.of(BigDecimal.valueOf(sum).divide(BigDecimal.valueOf(count), 2, RoundingMode.HALF_EVEN));
    }

    @Override
    public void transfer(StateTransfer state) {
        state.objects(days, Day::new);
        sampledNs = state.of(sampledNs);
    }
}
