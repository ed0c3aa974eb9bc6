package org.calx.risk.daily;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.PayoffCode;
import org.calx.model.PayoffTerms;
import org.calx.model.PolicyKind;
import org.calx.model.ProtocolVersion;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;
import org.calx.risk.internal.house.CappedMonths;
import org.calx.risk.internal.house.CappedQuotes;
import org.calx.risk.internal.house.HedgeShapes.CappedExits;
import org.calx.risk.internal.house.HedgeShapes.CappedLeg;
import org.calx.risk.internal.house.HedgeShapes.CappedOffer;
import org.calx.risk.internal.house.HedgeShapes.CappedTrade;
import org.calx.risk.internal.house.HedgeShapes.WaitingHedge;
import org.calx.risk.internal.house.HouseBook;
import org.calx.risk.internal.house.HouseLimits;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.PositionView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import org.calx.view.margin.Withdrawable;

/** Offers capped hedges on the house maker's terms, and lists their months when a customer is about to trade them. It moves no money. */
record CappedHedges(ServiceRuntime runtime, Optional<HouseLimits> house) {
    private static final String TAG = "the listing of a capped hedge";
    private static final String NO_HOUSE =
            "capped hedges need the house maker, protocol version 14 and a product with scanned margin";
    private static final int PRICE_DECIMALS = 4;

    /** The terms of a new hedge; empty if the venue offers none. */
    Optional<CappedOffer> offer(AccountView account, List<InstrumentView> futures, Side side, long lots) {
        return quotes(account, futures, side, lots).map(quotes -> opening(quotes, quotes.band(futures)));
    }

    /**
     * The same, with its months listed.
     *
     * @throws ApiException if the house would refuse it, or the account lacks the cash
     */
    CappedOffer prepare(Transaction sql, AccountView account, List<InstrumentView> futures, Side side, long lots) {
        CappedQuotes quotes =
                quotes(account, futures, side, lots).orElseThrow(() -> ServiceErrors.WRONG_STATE.because(NO_HOUSE));
        CappedMonths months = quotes.band(futures);
        CappedOffer offer = opening(quotes, months);
        if (offer.obstacle().isPresent()) {
            throw ServiceErrors.WRONG_STATE.because(offer.obstacle().get());
        }
        BigDecimal free = Figures.moneyUp(
                Withdrawable.micros(account, months.product().spec.currency()));
        if (offer.cash().compareTo(free) > 0) {
            throw ServiceErrors.NOT_COVERED.because("the hedge needs %s %s of free cash; pay in %s"
                    .formatted(
                            offer.cash().toPlainString(),
                            offer.currency(),
                            offer.cash().subtract(free).toPlainString()));
        }
        list(sql, months, quotes.premiumMicros(months));
        return offer;
    }

    private void list(Transaction sql, CappedMonths months, long premiumMicros) {
        if (listings().payoffCodes().find(CappedTerms.MODULE).isEmpty()) {
            PayoffCode.partsOf(CappedTerms.code())
                    .forEach(part -> runtime.enqueue(
                            sql,
                            TAG,
                            commands -> commands.stagePayoffCode(
                                    part.module(), part.lengthBytes(), part.offsetBytes(), part.codeWords())));
        }
        for (InstrumentView future : months.futures()) {
            InstrumentSpec days = future.spec;
            InstrumentSpec month = InstrumentSpec.payoff(
                    0,
                    months.symbol(future),
                    days.productId(),
                    days.firstFixingDay(),
                    days.lastFixingDay(),
                    days.lastTradingDay(),
                    premiumMicros,
                    months.terms());
            if (listings().bySymbol(month.symbol()).isEmpty()) {
                runtime.enqueue(sql, TAG, commands -> commands.listPayoff(month));
            }
        }
    }

    /** The closing trade of each run of months with one band and size. A month past its last trading day only waits for its payout. */
    CappedExits exits(AccountView account) {
        List<PositionView> held = account.positions().stream()
                .filter(position -> position.lots() != 0 && isTradable(position.instrument()))
                .sorted(Comparator.comparingInt(
                                (PositionView each) -> each.instrument().spec.productId())
                        .thenComparingLong(each -> each.instrument().spec.capMicros())
                        .thenComparingInt(each -> each.instrument().spec.firstFixingDay()))
                .toList();
        List<CappedOffer> exits = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= held.size(); end++) {
            if (end == held.size()
                    || end - start == BlockTerms.MAX_MONTHS
                    || !follows(held.get(end - 1), held.get(end))) {
                exits.add(closing(account, held.get(start), end - start));
                start = end;
            }
        }
        return new CappedExits(exits, waiting(account));
    }

    private List<WaitingHedge> waiting(AccountView account) {
        return runtime.venue().blocks().waiting().stream()
                .filter(offer -> offer.isOf(account.accountId)
                        && offer.timeNs() > runtime.venue().logNowNs()
                        && CappedTerms.isCapped(offer.instrument().spec))
                .map(offer -> new WaitingHedge(
                        Long.toString(offer.blockId()),
                        offer.instrument().spec.symbol(),
                        offer.quantityLots(),
                        offer.months()))
                .toList();
    }

    /** A second offer beside a waiting one would trade twice. */
    private Optional<String> duplicate(AccountView account, CappedMonths months) {
        String name = months.symbol(months.futures().getFirst());
        return waiting(account).stream()
                .filter(offer -> offer.instrumentName().equals(name))
                .findFirst()
                .map(_ -> "your offer in " + name + " still waits; withdraw it first");
    }

    private boolean isTradable(InstrumentView month) {
        return month.spec.lastTradingDay() >= month.product.market.businessDay()
                && CappedMonths.future(listings(), month).isPresent();
    }

    private static boolean follows(PositionView before, PositionView next) {
        InstrumentSpec one = before.instrument().spec;
        InstrumentSpec other = next.instrument().spec;
        return before.lots() == next.lots()
                && one.productId() == other.productId()
                && one.payoff().equals(other.payoff())
                && one.lastFixingDay() + 1 == other.firstFixingDay();
    }

    private CappedOffer closing(AccountView account, PositionView position, int count) {
        InstrumentView first = position.instrument();
        CappedMonths months = new CappedMonths(
                CappedMonths.futures(listings(), first.product, first.spec.firstFixingDay(), count),
                first.spec.payoff());
        CappedQuotes quotes = quotes(
                        account,
                        months.futures(),
                        position.lots() > 0 ? Side.SELL : Side.BUY,
                        Math.abs(position.lots()))
                .orElseThrow(() -> ServiceErrors.WRONG_STATE.because(
                        "the venue has no house maker; close " + first.spec.symbol() + " in its book or by a swap"));
        CappedOffer exit = describe(quotes.closesHouse(months) ? quotes.atOnce() : quotes, months, 0);
        return new CappedOffer(
                exit.currency(),
                exit.price(),
                exit.low(),
                exit.high(),
                exit.cash(),
                exit.waits(),
                exit.trade(),
                exit.obstacle().or(() -> unpaidFees(account, first.product.spec.currency(), exit.cash())));
    }

    /** A hedge that has lost its value brings less than the fees of closing it. */
    private static Optional<String> unpaidFees(AccountView account, Currency currency, BigDecimal cash) {
        BigDecimal lacking =
                cash.subtract(Figures.moneyUp(account.coverMicros(currency) - account.requirementMicros(currency)));
        return cash.signum() > 0 && lacking.signum() > 0
                ? Optional.of("closing costs more in fees than it brings; pay in %s %s, or let the hedge expire"
                        .formatted(lacking.toPlainString(), currency))
                : Optional.empty();
    }

    private CappedOffer opening(CappedQuotes quotes, CappedMonths months) {
        return describe(
                quotes,
                months,
                quotes.lots()
                        * months.futures().size()
                        * months.product().parameters().settlementFeeMicrosPerLot());
    }

    private CappedOffer describe(CappedQuotes quotes, CappedMonths months, long laterFeesMicros) {
        long premiumMicros = quotes.premiumMicros(months);
        PayoffTerms terms = months.terms();
        return new CappedOffer(
                months.product().spec.currency().name(),
                price(CappedTerms.lowMicros(terms) + premiumMicros / CappedTerms.hours(terms)),
                price(CappedTerms.lowMicros(terms)),
                price(CappedTerms.highMicros(terms)),
                Figures.moneyUp(laterFeesMicros
                        + months.cashMicros(
                                listings(), quotes.customer(), quotes.side().sign() * quotes.lots(), premiumMicros)),
                quotes.waits(),
                CappedTrade.of(
                        new CappedLeg(
                                months.symbol(months.futures().getFirst()),
                                quotes.side(),
                                new Money(premiumMicros).shortest(),
                                quotes.lots()),
                        months.futures().size(),
                        quotes.waits()),
                quotes.refusal(months).or(() -> duplicate(quotes.customer(), months)));
    }

    static BigDecimal price(long micros) {
        return new Money(micros).decimal().setScale(PRICE_DECIMALS, RoundingMode.HALF_UP);
    }

    private Optional<CappedQuotes> quotes(AccountView account, List<InstrumentView> futures, Side side, long lots) {
        ProductView product = futures.getFirst().product;
        return book(product)
                .filter(_ -> product.follows(ProtocolVersion.KEPT_PROMISES)
                        && product.policy().kind() != PolicyKind.PERCENT)
                .map(book -> new CappedQuotes(runtime.venue(), book, account, side, lots, book.mustWait(product)));
    }

    /** The house's book in a product's currency; empty without a house maker. */
    Optional<HouseBook> book(ProductView product) {
        VenueMirror venue = runtime.venue();
        return house.filter(limits -> venue.accounts().find(limits.accountId()).isPresent())
                .map(limits -> new HouseBook(venue, limits, product.spec.currency()));
    }

    private Listings listings() {
        return runtime.venue().listings();
    }
}
