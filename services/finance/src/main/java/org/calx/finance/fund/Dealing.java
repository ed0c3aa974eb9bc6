package org.calx.finance.fund;

import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.api.client.OrderRequest;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.api.Investing.FundDay;
import org.calx.finance.state.Books;
import org.calx.finance.state.Market;
import org.calx.finance.state.Money;
import org.calx.finance.state.Settings;
import org.calx.finance.units.Security;
import org.calx.finance.units.Units;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.OrderType;
import org.calx.model.ProductParameters;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.PositionView;

/** A fund's day: after the settlement it computes its NAV, deals the orders and sets its targets, and in the next session it trades. */
record Dealing(Books books, Settings.FundTerms terms, Fund fund, Market market) {
    /** It moves to the next month over this many calendar days, and is out of a month before that month's averaging begins. */
    private static final int ROLL_DAYS = 7;

    /** The roll ends this early, so that a weekend leaves a session for the last trades. */
    private static final int ROLL_GAP_DAYS = 4;

    private static final int MAX_HISTORY = 400;
    private static final int YEAR_DAYS = 365;

    static List<PositionView> positions(Books books, Fund fund) {
        return books.venue.accounts().find(fund.accountId).stream()
                .flatMap(account -> account.positions().stream())
                .filter(position -> position.lots() != 0)
                .toList();
    }

    /** The first date whose NAV an order placed now may get. The cut-off is the start of the settlement window. */
    int dealingDay() {
        MarketView session = market.product().market;
        boolean isLate = session.phase() == MarketPhase.CLOSING
                || session.phase() == MarketPhase.CLOSED
                || lastSettledDay() >= session.businessDay();
        return session.businessDay() + (isLate ? 1 : 0);
    }

    private int lastSettledDay() {
        return market.months().stream()
                .mapToInt(InstrumentView::settledDay)
                .max()
                .orElse(Integer.MIN_VALUE);
    }

    /** Call it only while no movement of the fund's cash is in flight. @return the orders that the fund should send */
    List<OrderRequest> advance() {
        int day = lastSettledDay();
        if (day > fund.day) {
            if (market.months().stream()
                    .noneMatch(month ->
                            month.isSettled() && month.settledDay() < day && month.spec.lastTradingDay() > day)) {
                strike(day);
            }
            return List.of();
        }
        Map<InstrumentView, Long> trades = trades();
        // Until it has reduced its positions, it keeps their margin twice over.
        long bufferMicros = trades.isEmpty() ? 0 : account().requirementMicros(books.settings.currency());
        books.cash.collect(
                Purpose.REDEMPTION,
                fund.id,
                fund.accountId,
                Math.min(
                        fund.redemptionsMicros() + fund.feeOwedMicros,
                        books.cash.freeMicros(fund.accountId) - bufferMicros));
        return trades.entrySet().stream()
                .filter(trade -> trade.getKey().isOpen())
                .map(trade -> order(trade.getKey(), trade.getValue()))
                .toList();
    }

    private void strike(int day) {
        Security security = books.get(Security.class, fund.securityId);
        long assets =
                account().balanceMicros(books.settings.currency()) - fund.redemptionsMicros() - fund.feeOwedMicros;
        for (PositionView position : positions(books, fund)) {
            assets += position.units() * position.instrument().lastSettlementMicros() - position.openValueMicros();
        }
        if (assets < 0 && security.issued == 0) {
            fund.writeDown(-assets);
        }
        assets = Math.max(0, assets);
        // What the last investor left behind goes to the manager, not to the next one.
        long fee = security.issued == 0
                ? assets
                : Math.min(assets, Money.share(Money.times(assets, terms.fee()), day - fund.day, YEAR_DAYS));
        fund.feeOwedMicros += fee;
        assets -= fee;
        long navUp = fund.navMicros;
        if (security.issued > 0) {
            fund.navMicros = assets / security.issued;
            navUp = Math.ceilDiv(assets, security.issued);
            fund.benchmark *= Math.max(0, 1 + terms.leverage() * legsReturn());
        }
        fund.day = day;
        assets += deal(security, navUp);
        new Units(books).cancelOffers(security);
        retarget(security.issued == 0 ? 0 : assets);
        fund.history.add(new FundDay(
                LocalDate.ofEpochDay(day),
                Money.decimal(fund.navMicros),
                Money.ratio(fund.benchmark * Fund.FIRST_NAV_MICROS / Currency.MICROS)));
        if (fund.history.size() > MAX_HISTORY) {
            fund.history.removeFirst();
        }
    }

    private double legsReturn() {
        double sum = 0;
        for (Map.Entry<String, Fund.Leg> leg : fund.legs.entrySet()) {
            long before = leg.getValue().priceMicros();
            long after = books.venue
                    .listings()
                    .bySymbol(leg.getKey())
                    .map(InstrumentView::lastSettlementMicros)
                    .orElse(before);
            sum += leg.getValue().weight() * ((double) after / before - 1);
        }
        return sum;
    }

    /** @return the change of the net assets */
    private long deal(Security security, long navUpMicros) {
        long buyMicros = navUpMicros + dealingFee(navUpMicros);
        long sellMicros = fund.navMicros - dealingFee(fund.navMicros);
        long change = 0;
        for (Fund.Order order :
                fund.orders.stream().filter(each -> each.day() <= fund.day).toList()) {
            long created = fund.navMicros == 0 || !books.cash.isActive(fund.accountId)
                    ? 0
                    : order.cash().micros() / buyMicros;
            change += books.cash.pay(Purpose.CREATION, fund.id, order.cash().take(created * buyMicros), fund.accountId);
            books.cash.pay(Purpose.RETURN, fund.id, order.cash(), order.accountId());
            security.lock(order.accountId(), -order.units());
            security.issue(order.accountId(), created - order.units());
            if (order.units() * sellMicros > 0) {
                fund.owed.merge(order.accountId(), order.units() * sellMicros, Math::addExact);
                change -= order.units() * sellMicros;
            }
        }
        fund.orders.removeIf(order -> order.day() <= fund.day);
        return change;
    }

    private long dealingFee(long navMicros) {
        return Money.micros(
                Money.decimal(navMicros).multiply(terms.dealingFee()).setScale(6, RoundingMode.UP));
    }

    /** Holds the first month that has not begun, and the one after it during the roll. */
    private void retarget(long assetsMicros) {
        List<InstrumentView> ahead = market.months().stream()
                .filter(month ->
                        month.spec.firstFixingDay() - ROLL_GAP_DAYS > fund.day && month.lastSettlementMicros() > 0)
                .toList();
        fund.legs.clear();
        if (ahead.isEmpty()) {
            return;
        }
        int daysLeft = ahead.getFirst().spec.firstFixingDay() - ROLL_GAP_DAYS - fund.day;
        double frontWeight = ahead.size() == 1 ? 1 : Math.min(1, (double) daysLeft / ROLL_DAYS);
        addLeg(ahead.getFirst(), frontWeight, assetsMicros);
        if (frontWeight < 1) {
            addLeg(ahead.get(1), 1 - frontWeight, assetsMicros);
        }
    }

    private void addLeg(InstrumentView month, double weight, long assetsMicros) {
        long priceMicros = month.lastSettlementMicros();
        long lots = Math.round(weight * terms.leverage() * assetsMicros / priceMicros / month.spec.unitsPerLot());
        fund.legs.put(month.spec.symbol(), new Fund.Leg(weight, priceMicros, lots));
    }

    /** Signed lots to trade, nearest month first, so that a roll frees margin before it needs any. */
    private Map<InstrumentView, Long> trades() {
        Map<InstrumentView, Long> trades = new LinkedHashMap<>();
        for (InstrumentView month : market.months()) {
            Fund.Leg leg = fund.legs.get(month.spec.symbol());
            long lots = (leg == null ? 0 : leg.targetLots())
                    - account().position(month).lots();
            if (lots != 0) {
                trades.put(month, lots);
            }
        }
        return trades;
    }

    private OrderRequest order(InstrumentView month, long lots) {
        ProductParameters limits = market.product().parameters();
        long tickMicros = market.product().spec.tickMicros();
        long markTicks = (month.markMicros() + tickMicros / 2) / tickMicros;
        long slippageTicks =
                Math.min(Money.times(Math.max(0, markTicks), terms.maxSlippage()), Math.max(0, limits.bandTicks() - 1));
        return new OrderRequest(
                fund.accountId,
                month.spec.instrumentId(),
                lots > 0 ? Side.BUY : Side.SELL,
                OrderType.LIMIT,
                TimeInForce.IMMEDIATE_OR_CANCEL,
                false,
                markTicks + Long.signum(lots) * slippageTicks,
                Math.min(Math.abs(lots), limits.maxOrderLots()),
                "",
                "");
    }

    private AccountView account() {
        return books.venue.accounts().get(fund.accountId);
    }
}
