package org.calx.view.records;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.model.Currency;
import org.calx.model.Side;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import org.calx.view.MarketView;
import org.calx.view.PositionView;
import org.calx.view.ProductView;
import org.calx.view.SideView;
import org.calx.view.Transaction;
import org.calx.view.TransactionRows;
import org.calx.view.margin.Withdrawable;

/** What is collected for one account's statement while the events pass. */
final class AccountDay {
    private final AccountView account;
    private final int day;
    private final BusinessDays days;
    private final Listings listings;
    private final Spill spill;
    private final TransactionRows codec;
    private final SpilledRows ofDay;
    private final Map<Currency, DayLines> cashLines = new EnumMap<>(Currency.class);
    private final Map<Currency, DayLines> fundLines = new EnumMap<>(Currency.class);
    private final Map<Currency, Long> laterMicros = new EnumMap<>(Currency.class);
    private final Map<Currency, Long> laterFundMicros = new EnumMap<>(Currency.class);
    private final Map<Integer, Result> dayResults = new LinkedHashMap<>();

    /** By product id, because carried totals can name a product that the events have not defined yet. */
    private final Map<Integer, Result> monthResults = new LinkedHashMap<>();

    private final Map<Integer, List<HeldPosition>> positions = new TreeMap<>();
    final Map<Currency, Long> initialMarginMicros = new EnumMap<>(Currency.class);
    final ClearingDetails details = new ClearingDetails(
            new EnumMap<>(Currency.class),
            new EnumMap<>(Currency.class),
            new HashMap<>(),
            new HashMap<>(),
            new HashSet<>());

    AccountDay(AccountView account, int day, BusinessDays days, Listings listings, Spill spill, TransactionRows codec) {
        days.carriedSums(account.accountId).forEach((id, sums) -> monthResults.put(id, Result.of(sums, spill)));
        this.account = account;
        this.day = day;
        this.days = days;
        this.listings = listings;
        this.spill = spill;
        this.codec = codec;
        ofDay = new SpilledRows(spill);
    }

    void add(Transaction transaction) {
        if (transaction.businessDay > day) {
            laterMicros.merge(transaction.currency, transaction.changeMicros(), Math::addExact);
            laterFundMicros.merge(transaction.currency, transaction.fundMicros(), Math::addExact);
            return;
        }
        if (transaction.businessDay == day) {
            cashLines
                    .computeIfAbsent(transaction.currency, currency -> new DayLines(currency, false))
                    .add(transaction);
            if (transaction.fundJournalId() != 0) {
                fundLines
                        .computeIfAbsent(transaction.currency, currency -> new DayLines(currency, true))
                        .add(transaction);
            }
            ofDay.add(codec.row(transaction));
            if (ClosedLots.changesPosition(transaction)) {
                details.previousPriceMicros()
                        .putIfAbsent(transaction.instrument, transaction.instrument.settlementMicros());
            }
            addTo(dayResults, transaction);
        }
        if (!days.countsForMonth(transaction.businessDay)) {
            return;
        }
        if (!days.isCarried(transaction)) {
            addTo(monthResults, transaction);
        } else if (transaction.instrument != null
                && monthResults.containsKey(transaction.instrument.spec.productId())) {
            monthResults.get(transaction.instrument.spec.productId()).remember(transaction);
        }
    }

    /** The sums of the month's results by product. */
    Map<Integer, long[]> monthSums() {
        Map<Integer, long[]> sums = new TreeMap<>();
        monthResults.forEach((id, result) -> sums.put(id, result.sums()));
        return sums;
    }

    private void addTo(Map<Integer, Result> results, Transaction transaction) {
        if (transaction.instrument != null) {
            results.computeIfAbsent(transaction.instrument.spec.productId(), unused -> new Result(spill))
                    .add(transaction);
        }
    }

    /** Notes the positions in a market as they are now. */
    void hold(MarketView market) {
        for (Currency currency : Currency.values()) {
            details.marginMicros().put(currency, account.requirementMicros(currency));
            if (account.has(currency)) {
                initialMarginMicros.put(currency, Withdrawable.requiredMicros(account, currency));
            }
            details.collateralMicros().put(currency, account.coverMicros(currency) - account.equityMicros(currency));
        }
        for (PositionView position : account.positions()) {
            if ((position.lots() != 0 || SideView.areHeld(account, position.instrument()))
                    && position.instrument().product.market == market) {
                positions.put(position.instrument().spec.instrumentId(), rows(position));
                details.positionMarginMicros()
                        .put(position.instrument(), Withdrawable.aloneInitialMicros(account, position.instrument()));
            }
        }
    }

    private List<HeldPosition> rows(PositionView position) {
        if (!SideView.areKeptBy(account)) {
            return List.of(HeldPosition.of(position, day));
        }
        InstrumentView instrument = position.instrument();
        return Stream.of(Side.values())
                .map(side -> HeldPosition.of(instrument, side, SideView.of(account, instrument, side), day))
                .filter(held -> held.lots() != 0)
                .toList();
    }

    private List<HeldPosition> allRows() {
        return positions.values().stream().flatMap(List::stream).toList();
    }

    /** @param indexMicros each product's last fixing at the end of the date */
    Statement statement(boolean hasEnded, Map<ProductView, Long> indexMicros, boolean isStreamed) {
        if (!isStreamed && ofDay.size() > StatementReader.MAX_TRANSACTIONS) {
            throw new StatementException(
                    "the account has more than " + StatementReader.MAX_TRANSACTIONS + " transactions that day");
        }
        List<CashStatement> cash = new ArrayList<>();
        List<CashStatement> fund = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            long cashMicros =
                    Math.subtractExact(account.balanceMicros(currency), laterMicros.getOrDefault(currency, 0L));
            long fundMicros =
                    Math.subtractExact(account.fundPartMicros(currency), laterFundMicros.getOrDefault(currency, 0L));
            cashLines
                    .getOrDefault(currency, new DayLines(currency, false))
                    .statement(cashMicros, this::transactions, isStreamed)
                    .ifPresent(cash::add);
            fundLines
                    .getOrDefault(currency, new DayLines(currency, true))
                    .statement(fundMicros, this::transactions, isStreamed)
                    .ifPresent(fund::add);
        }
        return new Statement(account, day, days.monthFrom(), hasEnded, cash, fund, allRows(), results(indexMicros));
    }

    private Iterator<Transaction> transactions() {
        Iterator<long[]> rows = ofDay.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return rows.hasNext();
            }

            @Override
            public Transaction next() {
                return codec.transaction(account, rows.next());
            }
        };
    }

    private List<ProductResult> results(Map<ProductView, Long> indexMicros) {
        Map<ProductView, Long> held = new LinkedHashMap<>();
        for (HeldPosition position : allRows()) {
            if (!position.instrument().spec.kind().isPremiumStyle()) {
                held.merge(position.instrument().product, position.units(), Math::addExact);
            }
        }
        return Stream.concat(
                        held.keySet().stream(), monthResults.keySet().stream().map(listings::product))
                .distinct()
                .sorted(Comparator.comparing(product -> product.spec.code()))
                .map(product -> new ProductResult(
                        product,
                        held.getOrDefault(product, 0L),
                        indexMicros.getOrDefault(product, 0L),
                        dayResults.getOrDefault(product.spec.productId(), new Result()),
                        monthResults.getOrDefault(product.spec.productId(), new Result())))
                .toList();
    }
}
