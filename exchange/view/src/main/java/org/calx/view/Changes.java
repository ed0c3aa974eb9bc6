package org.calx.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.model.Fixing;

/** What the events of one command have changed: valid while a {@link ChangeListener} is told. */
public final class Changes {
    private static final int MAX_REUSED_ACCOUNTS = 256;

    final Set<InstrumentView> instruments = new LinkedHashSet<>();
    final Set<InstrumentView> valued = new LinkedHashSet<>();
    final Set<InstrumentView> arrays = new LinkedHashSet<>();
    final Set<InstrumentView> corrected = new LinkedHashSet<>();
    final Set<ProductView> products = new LinkedHashSet<>();
    final Map<InstrumentView, List<LevelChange>> levels = new LinkedHashMap<>();
    final Map<InstrumentView, List<VisibleChange>> visible = new LinkedHashMap<>();
    final List<TradeView> trades = new ArrayList<>();
    final List<UserTrade> userTrades = new ArrayList<>();
    final List<Transaction> transactions = new ArrayList<>();
    final List<QuoteRequestView> quoteRequests = new ArrayList<>();
    final Set<OrderView> orders = new LinkedHashSet<>();
    Set<AccountView> accounts = new LinkedHashSet<>();
    Map<AccountView, Map<InstrumentView, PositionView>> positions = new LinkedHashMap<>();
    final List<SettlementView> settlements = new ArrayList<>();
    final List<Fixing> fixings = new ArrayList<>();
    boolean venue;
    long sequence;
    long timestampNs;

    /** Ends the command: finds out what is another in its books than before. */
    void end(long lastSequence, long commandNs) {
        sequence = lastSequence;
        timestampNs = commandNs;
        for (InstrumentView instrument : instruments) {
            List<LevelChange> changed = instrument.book.endCommand(lastSequence, commandNs);
            if (!changed.isEmpty()) {
                levels.put(instrument, changed);
            }
            List<VisibleChange> ofOrders = instrument.orders.endCommand(lastSequence, commandNs);
            if (!ofOrders.isEmpty()) {
                visible.put(instrument, ofOrders);
            }
        }
    }

    void clear() {
        drain(instruments);
        arrays.clear();
        corrected.clear();
        products.clear();
        levels.clear();
        visible.clear();
        trades.clear();
        userTrades.clear();
        transactions.clear();
        quoteRequests.clear();
        drain(orders);
        // Clearing takes as long as the table was ever large, so one expiry would slow down every later command.
        if (accounts.size() > MAX_REUSED_ACCOUNTS) {
            accounts = new LinkedHashSet<>();
            positions = new LinkedHashMap<>();
        }
        accounts.clear();
        positions.clear();
        settlements.clear();
        fixings.clear();
        venue = false;
        valued.clear();
    }

    /** Takes time by the set's size, where {@code clear} takes it by the largest that a mass cancel ever gave it. */
    private static void drain(Set<?> set) {
        if (!set.isEmpty()) {
            set.removeIf(unused -> true);
        }
    }

    /** Instruments of which anything changed. */
    public Set<InstrumentView> instruments() {
        return instruments;
    }

    /** Instruments with a new mark, or another price that positions are valued at. */
    public Set<InstrumentView> valued() {
        return valued;
    }

    /** Instruments that have a new risk array. */
    public Set<InstrumentView> arrays() {
        return arrays;
    }

    /** Products that have other parameters, risk rules, charges or another margin policy. */
    public Set<ProductView> products() {
        return products;
    }

    /** What changed in an instrument's book, best prices first. */
    public List<LevelChange> levelsOf(InstrumentView instrument) {
        return levels.getOrDefault(instrument, List.of());
    }

    /** What happened to the orders in an instrument's book, in its order. */
    public List<VisibleChange> ordersOf(InstrumentView instrument) {
        return visible.getOrDefault(instrument, List.of());
    }

    public List<TradeView> trades() {
        return trades;
    }

    /** Instruments whose tape and candles a bust or a price adjustment has changed. */
    public Set<InstrumentView> corrected() {
        return corrected;
    }

    public List<UserTrade> userTrades() {
        return userTrades;
    }

    /** What the command did to accounts' cash and positions, in its order. */
    public List<Transaction> transactions() {
        return transactions;
    }

    /** What accounts have begun to ask the others for. */
    public List<QuoteRequestView> quoteRequests() {
        return quoteRequests;
    }

    /** Orders that changed, in the state they have now. */
    public Set<OrderView> orders() {
        return orders;
    }

    /** Accounts of which orders, positions or money changed. */
    public Set<AccountView> accounts() {
        return accounts;
    }

    /** The positions of an account that changed, as they are now. */
    public Collection<PositionView> positionsOf(AccountView account) {
        return positions.getOrDefault(account, Map.of()).values();
    }

    /** Daily settlements and expiries. */
    public List<SettlementView> settlements() {
        return settlements;
    }

    public List<Fixing> fixings() {
        return fixings;
    }

    /** Whether the clock, a phase or a business date changed. */
    public boolean venue() {
        return venue;
    }

    /** Whether a mark changed, and with it the value of positions. */
    public boolean marks() {
        return !valued.isEmpty();
    }

    /** The command's last event. */
    public long sequence() {
        return sequence;
    }

    /** The command's log time. */
    public long timestampNs() {
        return timestampNs;
    }
}
