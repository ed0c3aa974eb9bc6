package org.calx.risk.internal.house;

import java.util.List;
import java.util.Optional;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;
import org.calx.view.margin.Withdrawable;

/**
 * The house's terms for one customer's capped hedge. Hedge shows them and the maker confirms by them, so no capital waits in a book.
 *
 * @param side the customer's
 * @param lots in each month
 * @param waits whether the premium is the limit of an offer that waits for the next prices
 */
public record CappedQuotes(
        VenueMirror venue, HouseBook book, AccountView customer, Side side, long lots, boolean waits) {
    /** The house prices at whichever of these yearly volatilities is worse for it. */
    private static final double LOW_VOLATILITY = 0.25;

    private static final double HIGH_VOLATILITY = 0.35;

    /** Centres lie on a grid with this ratio, which bounds the instruments that customers can have listed. */
    private static final double GRID = 1.01;

    /** The search for a centre covers so many steps to either side of the first month's value. */
    private static final int GRID_REACH = 128;

    /** A band that is worth less of its cap than this, or more than the rest, is a bet on volatility and no hedge. */
    private static final int MIN_VALUE_PERCENT = 40;

    /** The band at which the customer's largest loss is just within the cap's share of its fixed rent. */
    public CappedMonths band(List<InstrumentView> futures) {
        InstrumentView first = futures.getFirst();
        double ticks = (double) book.values.latestMicros(first) / first.product.baseTickMicros();
        long middle = Math.round(StrictMath.log(Math.max(1, ticks)) / StrictMath.log(GRID));
        long below = middle - GRID_REACH;
        long above = middle + GRID_REACH;
        while (above - below > 1) {
            long step = (below + above) / 2;
            CappedMonths months = onGrid(futures, step);
            if (2 * premiumMicros(months) > months.terms().capMicros()) {
                below = step;
            } else {
                above = step;
            }
        }
        return onGrid(futures, side == Side.BUY ? above : below);
    }

    private static CappedMonths onGrid(List<InstrumentView> futures, long step) {
        InstrumentView first = futures.getFirst();
        long ticks = Math.max(1, Math.round(StrictMath.pow(GRID, step)));
        return new CappedMonths(
                futures, CappedTerms.of(ticks * first.product.baseTickMicros(), first.spec.unitsPerLot()));
    }

    /** The premium of a lot, the same in each month and in whole base ticks. It includes the house's own fee. */
    public long premiumMicros(CappedMonths months) {
        long worseMicros = Math.max(
                side.sign() * meanMicros(months, LOW_VOLATILITY), side.sign() * meanMicros(months, HIGH_VOLATILITY));
        long tickMicros = months.product().baseTickMicros();
        long ticks = side.sign()
                * Math.ceilDiv(worseMicros + months.product().parameters().highestFeeMicrosPerLot(), tickMicros);
        return Math.max(1, Math.min(ticks, months.terms().capMicros() / tickMicros)) * tickMicros;
    }

    private long meanMicros(CappedMonths months, double volatility) {
        return months.futures().stream()
                        .mapToLong(future ->
                                CappedMonths.valueMicros(months.terms(), future, forwardMicros(future), volatility))
                        .sum()
                / months.futures().size();
    }

    /** The house's price of the future, half way along the inventory that the trade adds. */
    private long forwardMicros(InstrumentView future) {
        long midwayLots = Math.max(0, lots / 2 / 2 - side.sign() * book.inventoryLots(future));
        long bps = HouseBook.HALF_SPREAD_BPS
                + HouseBook.termBps(future)
                + (waits ? HouseBook.WAITING_ALLOWANCE_BPS : 0)
                + HouseBook.skewBps(midwayLots / book.rungLots(future));
        return book.values.safeMicros(future, side.opposite())
                * (HouseBook.WHOLE_BPS + side.sign() * bps)
                / HouseBook.WHOLE_BPS;
    }

    /** Whether the trade only closes positions of the house, which it does without waiting, and even after its loss limit. */
    public boolean closesHouse(CappedMonths months) {
        return months.futures().stream()
                .allMatch(future -> side.sign() * months.heldLots(venue.listings(), book.account, future) >= lots);
    }

    /** The terms of the same trade without waiting. */
    public CappedQuotes atOnce() {
        return new CappedQuotes(venue, book, customer, side, lots, false);
    }

    /** Why the house does not trade at its premium; empty if it does. A customer who closes meets none of its limits but its cash. */
    public Optional<String> refusal(CappedMonths months) {
        if (book.account.killSwitch().byVenue() || book.account.killSwitch().byAccount() && !closesHouse(months)) {
            return Optional.of("the house maker has stopped");
        }
        for (InstrumentView future : months.futures()) {
            if (!future.isOpen() || future.markMicros() <= 0 || !HouseBook.hasSoundMark(future, venue.logNowNs())) {
                return Optional.of(future.spec.symbol() + " is closed or has no firm price; try again later");
            }
        }
        boolean closes = months.futures().stream()
                .allMatch(future -> -side.sign() * months.heldLots(venue.listings(), customer, future) >= lots);
        if (!closes && !months.futures().stream().allMatch(book.limits::covers)) {
            return Optional.of("the house maker quotes only " + String.join(", ", book.limits.products()) + ", for "
                    + book.limits.months() + " months including this one");
        }
        if (months.futures().stream()
                .anyMatch(future -> lots
                        > HouseBook.allowedLots(
                                future.product,
                                side.opposite(),
                                months.heldLots(venue.listings(), book.account, future)))) {
            return Optional.of("the house maker would exceed the position limit; ask for fewer GPUs");
        }
        long premiumMicros = premiumMicros(months);
        long percent = 100 * premiumMicros / months.terms().capMicros();
        if (!closes && Math.min(percent, 100 - percent) < MIN_VALUE_PERCENT) {
            return Optional.of("the band is too far from the curve");
        }
        long cashMicros = months.cashMicros(venue.listings(), book.account, -side.sign() * lots, premiumMicros);
        boolean hasRoom = cashMicros
                        <= Withdrawable.micros(
                                book.account, months.product().spec.currency())
                && (closes || isWithinLimits(months, cashMicros));
        return hasRoom
                ? Optional.empty()
                : Optional.of("the house maker's capital does not carry this size; ask for fewer GPUs or months");
    }

    private boolean isWithinLimits(CappedMonths months, long cashMicros) {
        long slopeLossMicros =
                months.futures().stream().mapToLong(book::slopeLossMicros).sum() * lots / 2;
        return cashMicros / 100 * HouseBook.MAX_PERCENT <= book.roomMicros(HouseBook.MAX_PERCENT)
                && slopeLossMicros <= book.slopeRoomMicros();
    }
}
