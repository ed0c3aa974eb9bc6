package org.calx.view;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountRisk;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.Side;

/** An account: its orders, trades, positions and money. */
public final class AccountView {
    /** Closed orders kept; the oldest leaves first. */
    public static final int MAX_CLOSED_ORDERS = 2_000;

    /** Trades kept; the oldest leaves first. */
    public static final int MAX_TRADES = 5_000;

    /** Transactions kept; the oldest leaves first. */
    public static final int MAX_TRANSACTIONS = 5_000;

    /** Transactions of settlements and expiries kept, however many others there were since. */
    public static final int MAX_SETTLEMENTS = 1_000;

    private static final int MAX_MASS_CANCELS = 256;
    private static final int FUND_PARTS = Currency.count();
    private static final int REQUIREMENTS = 2 * Currency.count();
    private static final int TRANSFERS = 3 * Currency.count();

    public final int accountId;
    public final String name;

    private QuoteWindows quoteWindows;
    private OpenOrders open;
    AccountHistory history = AccountHistory.EMPTY;
    private ArrayDeque<Transaction> settlements = Lazy.deque();
    private Map<Integer, Transaction> fundings = Collections.emptyMap();
    private Map<Integer, PositionView> positions = Collections.emptyMap();

    /** Balances, fund parts, requirements and transfers by currency: one array, since a million accounts' objects are what the collector copies. */
    private final long[] moneyMicros = new long[TRANSFERS + Currency.count()];

    private int currencyBits;
    private Map<Currency, MarginCallView> calls = Collections.emptyMap();
    private AccountRisk risk;
    private Map<Integer, Integer> feeTiers = Collections.emptyMap();
    private KillSwitchView killSwitch = KillSwitchView.LIFTED;
    private AccountStatus status = AccountStatus.ACTIVE;
    volatile boolean keepsLotsApart;
    private ArrayDeque<long[]> massCancels = Lazy.deque();
    private OrderTraffic traffic;
    private CollateralView collateral;
    private DeferredCash deferred;
    private Map<Integer, QuoteGroupView> quoteGroups = Collections.emptyMap();
    private long forgottenSequence;
    private final Accounts accounts;
    private final boolean keepsHistory;

    /** How many orders it has sent, and how many of them have traded. */
    public OrderTraffic traffic() {
        return traffic != null ? traffic : (traffic = new OrderTraffic());
    }

    QuoteWindows quoteWindows() {
        return quoteWindows != null ? quoteWindows : (quoteWindows = new QuoteWindows());
    }

    AccountView(int accountId, String name, Detail detail, Accounts accounts) {
        this.accounts = accounts;
        this.accountId = accountId;
        this.name = name;
        keepsHistory = detail.has(Detail.HISTORY);
    }

    void setRisk(AccountRisk newRisk) {
        risk = newRisk;
    }

    /** Its rating and limits: the defaults before they are set. */
    public AccountRisk risk() {
        return risk != null ? risk : AccountRisk.defaults(accountId);
    }

    void setFeeTier(int productId, int tier) {
        feeTiers = Lazy.put(feeTiers, productId, tier);
    }

    /** The tier by which it pays fees in a product, 0 for what the product's parameters say. */
    public int feeTier(int productId) {
        return feeTiers.getOrDefault(productId, 0);
    }

    void setStatus(AccountStatus newStatus) {
        status = newStatus;
    }

    /** Whether it is active, restricted, frozen or closed. */
    public AccountStatus status() {
        return status;
    }

    void setKillSwitch(KillSwitchView newSwitch) {
        killSwitch = newSwitch;
    }

    /** Whether it takes no orders, and who has stopped it. */
    public KillSwitchView killSwitch() {
        return killSwitch;
    }

    void addOpen(OrderView order) {
        open = open == null ? new OpenOrders() : open;
        open.link(order);
    }

    void removeOpen(OrderView order) {
        open.unlink(order);
    }

    private AccountHistory ownHistory() {
        return history != AccountHistory.EMPTY ? history : (history = new AccountHistory(this, accounts.histories));
    }

    void addClosed(OrderView order) {
        if (keepsHistory) {
            ownHistory().add(order);
        } else {
            forgetUpTo(order.changedSequence);
        }
    }

    void addTrade(UserTrade own) {
        if (keepsHistory) {
            ownHistory().add(own);
        } else {
            forgetUpTo(own.trade().eventSequence());
        }
    }

    void forgetUpTo(long eventSequence) {
        forgottenSequence = Math.max(forgottenSequence, eventSequence);
    }

    /** The size from which its closed orders, trades or transactions may lack rows: their max, or less if the heap was short. */
    public int historyCapacity(int maxRows) {
        return accounts.histories.budget.capacity(accountId, maxRows);
    }

    /** Adds a transaction whose command has ended. */
    void addTransaction(Transaction transaction) {
        if (transaction.kind == Transaction.Kind.FUNDING) {
            fundings = Lazy.put(fundings, transaction.instrument.spec.instrumentId(), transaction);
        }
        if (keepsHistory) {
            ownHistory().add(transaction);
            if (transaction.kind == Transaction.Kind.SETTLEMENT || transaction.kind == Transaction.Kind.EXPIRY) {
                settlements = Lazy.push(settlements, transaction, MAX_SETTLEMENTS);
            }
        }
    }

    /** What it has got by the last funding of a perpetual, below zero if it had to pay; empty if this mirror has seen none. */
    public OptionalLong lastFundingMicros(InstrumentView instrument) {
        Transaction last = fundings.get(instrument.spec.instrumentId());
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.cashMicros());
    }

    void setPosition(PositionView position) {
        int before = positions.size();
        positions = Lazy.put(positions, BoxedIds.of(position.instrument().spec.instrumentId()), position);
        if (positions.size() > before) {
            position.instrument().holders.add(this);
        }
    }

    /** The present state of a position, or the given one if its instrument has been removed since. */
    PositionView latest(PositionView position) {
        PositionView latest = positions.get(position.instrument().spec.instrumentId());
        return latest != null && latest.instrument() == position.instrument() ? latest : position;
    }

    void removeInstrument(int instrumentId) {
        positions.remove(instrumentId);
        fundings.remove(instrumentId);
    }

    void setBalance(Currency currency, long micros) {
        moneyMicros[currency.ordinal()] = micros;
        currencyBits |= 1 << currency.ordinal();
    }

    void addTransfer(Currency currency, long micros) {
        moneyMicros[TRANSFERS + currency.ordinal()] += micros;
    }

    /** The net cash that has come in other than by trading since this mirror began, such as deposits less withdrawals and holds. */
    public long netTransfersMicros(Currency currency) {
        return moneyMicros[TRANSFERS + currency.ordinal()];
    }

    void setFundPart(Currency currency, long micros) {
        moneyMicros[FUND_PARTS + currency.ordinal()] = micros;
    }

    void setCall(Currency currency, MarginCallView call) {
        if (call == null) {
            calls.remove(currency);
        } else {
            calls = Lazy.put(calls, currency, call);
        }
    }

    /** The margin call in a currency that the account has not met; empty if there is none. */
    public Optional<MarginCallView> call(Currency currency) {
        return Optional.ofNullable(calls.get(currency));
    }

    void setRequirement(Currency currency, long micros) {
        moneyMicros[REQUIREMENTS + currency.ordinal()] = micros;
        currencyBits |= 1 << currency.ordinal();
    }

    void countMassCancelled(long eventSequence) {
        if (massCancels.isEmpty() || massCancels.getLast()[0] != eventSequence) {
            massCancels = Lazy.push(massCancels, new long[] {eventSequence, 0}, MAX_MASS_CANCELS);
        }
        massCancels.getLast()[1]++;
    }

    void setQuoteGroup(QuoteGroupView group) {
        if (group.limits().isNone()) {
            quoteGroups.remove(group.number());
        } else {
            quoteGroups = Lazy.put(quoteGroups, group.number(), group);
        }
    }

    /** What became of each instrument's quotes in the mass quote that ended with this event; empty if it is long ago. */
    public List<ExchangeEvent.QuoteAnswered> quoteAnswers(long eventSequence) {
        return accounts.quoteAnswers.of(accountId, eventSequence);
    }

    /** Its quote groups by number. */
    public Map<Integer, QuoteGroupView> quoteGroups() {
        return Collections.unmodifiableMap(quoteGroups);
    }

    /** How many orders the mass cancellation that ended with this event has cancelled. */
    public long massCancelled(long eventSequence) {
        for (long[] massCancel : massCancels) {
            if (massCancel[0] == eventSequence) {
                return massCancel[1];
            }
        }
        return 0;
    }

    /** Of orders and trades that changed after this event all are still known. */
    public long forgottenSequence() {
        return forgottenSequence;
    }

    /** Working orders, oldest first. */
    public Collection<OrderView> openOrders() {
        return open == null ? Collections.emptyList() : open;
    }

    /** Its orders on one side of a book, in a new list without order. */
    public List<OrderView> ordersInBook(InstrumentView instrument, Side side) {
        return BookPlace.ordersOf(this, instrument, side);
    }

    /** A working order. */
    public Optional<OrderView> openOrder(long orderId) {
        return Optional.ofNullable(accounts.workingOrders.get(orderId)).filter(order -> order.account == this);
    }

    /** Closed orders, newest first. */
    public Iterator<OrderView> closedNewestFirst() {
        return history.ordersNewestFirst();
    }

    /** Trades, newest first. */
    public Iterator<UserTrade> tradesNewestFirst() {
        return history.tradesNewestFirst(_ -> true);
    }

    /** One order's trades, newest first. */
    public Iterator<UserTrade> tradesNewestFirst(long orderId) {
        return history.tradesNewestFirst(key -> key == orderId);
    }

    /** What changed its cash and positions, newest first. */
    public Iterator<Transaction> transactionsNewestFirst() {
        return history.transactionsNewestFirst(_ -> true);
    }

    /** Those of one kind, newest first. */
    public Iterator<Transaction> transactionsNewestFirst(Transaction.Kind kind) {
        return history.transactionsNewestFirst(key -> key == kind.ordinal());
    }

    /** Of them daily settlements and expiries, newest first. */
    public Iterator<Transaction> settlementsNewestFirst() {
        return settlements.descendingIterator();
    }

    /** Positions by instrument id; what was closed stays with zero lots until its instrument is removed. */
    public Collection<PositionView> positions() {
        return positions.values();
    }

    /** The position in an instrument, flat if there is none. */
    public PositionView position(InstrumentView instrument) {
        PositionView position = positions.get(BoxedIds.of(instrument.spec.instrumentId()));
        return position != null ? position : new PositionView(instrument, 0, 0, 0, 0);
    }

    /** Cash in a currency. */
    public long balanceMicros(Currency currency) {
        return moneyMicros[currency.ordinal()];
    }

    /** What it has in the default fund in a currency: its own money, but no part of its cash or equity. */
    public long fundPartMicros(Currency currency) {
        return moneyMicros[FUND_PARTS + currency.ordinal()];
    }

    /** Whether the account has ever had cash or a requirement. */
    public boolean hasMoney() {
        return currencyBits != 0;
    }

    /** Cash plus what futures have gained at the marks since the last settlement. */
    public long equityMicros(Currency currency) {
        return Math.addExact(balanceMicros(currency), floatingMicros(currency));
    }

    /** What it has deposited as collateral. */
    public CollateralView collateral() {
        return collateral != null ? collateral : (collateral = new CollateralView());
    }

    /** What of its cash is not due yet under a product's term of payment. */
    public DeferredCash deferred() {
        return deferred != null ? deferred : (deferred = new DeferredCash());
    }

    /** Its guarantees and secured gains. */
    public AccountCover cover() {
        return new AccountCover(this, accounts);
    }

    /** What covers margin: secured equity, and what the collateral counts for. */
    public long coverMicros(Currency currency) {
        return cover().equityMicros(currency) + (collateral == null ? 0 : collateral.countedMicros(currency));
    }

    /** What must be held in a currency for positions and working orders. */
    public long requirementMicros(Currency currency) {
        return moneyMicros[REQUIREMENTS + currency.ordinal()];
    }

    /** Whether the account has ever had cash or a requirement in a currency. */
    public boolean has(Currency currency) {
        return (currencyBits & 1 << currency.ordinal()) != 0;
    }

    /** What options held are worth less what options owed cost, in a currency. */
    public long optionValueMicros(Currency currency) {
        return positions.values().stream()
                .filter(position -> position.instrument().product.spec.currency() == currency)
                .mapToLong(PositionView::optionValueMicros)
                .reduce(0, Math::addExact);
    }

    /** Gain or loss of all futures of a currency since the last settlement, at the marks. */
    public long floatingMicros(Currency currency) {
        long sum = 0;
        for (PositionView position : positions.values()) {
            InstrumentView instrument = position.instrument();
            if (instrument.product.spec.currency() == currency
                    && !instrument.spec.kind().isPremiumStyle()) {
                sum = Math.addExact(sum, position.floatingMicros());
            }
        }
        return sum;
    }

    /** The gains that cannot leave while a default is open; never negative. */
    public long unpaidGainsMicros(Currency currency) {
        return accounts.unpaidGains.micros(this, currency);
    }
}
