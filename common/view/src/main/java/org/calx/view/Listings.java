package org.calx.view;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntSupplier;
import org.calx.annotation.Internal;
import org.calx.margin.CreditSpreads;
import org.calx.model.CommoditySpreads;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarginPolicy;
import org.calx.model.MarketSpec;
import org.calx.model.ProductSpec;

/** Markets, products and instruments in the order of their ids. Look-ups may be made by any thread. */
public final class Listings {
    /** Settlements of all instruments kept; the oldest leaves first. */
    public static final int MAX_SETTLEMENTS = 10_000;

    private final Map<Integer, MarketView> markets = new ConcurrentSkipListMap<>();
    private final Map<Integer, ProductView> products = new ConcurrentSkipListMap<>();
    private final Map<Integer, InstrumentView> instruments = new ConcurrentSkipListMap<>();
    private final Map<Integer, InstrumentView> live = new ConcurrentSkipListMap<>();
    private final Map<Integer, InstrumentView> byId = new ConcurrentHashMap<>();
    private final Map<String, InstrumentView> bySymbol = new ConcurrentHashMap<>();

    private final Map<Integer, Map<Integer, InstrumentView>> optionsByFuture = new ConcurrentHashMap<>();
    private final ArrayDeque<SettlementView> settlements = new ArrayDeque<>();
    private final Detail detail;
    private final Map<Integer, InstrumentSpec> waiting = new TreeMap<>();
    private final PayoffCodes payoffCodes = new PayoffCodes();

    /** A copy of {@link #live}, or null after a change. It is written under that map's monitor. */
    private volatile List<InstrumentView> liveCopy;

    private long removedTradesNs;
    private volatile CommoditySpreads spreads = CommoditySpreads.NONE;

    private final IntSupplier protocolVersion;

    Listings(Detail detail, IntSupplier protocolVersion) {
        this.protocolVersion = protocolVersion;
        this.detail = detail;
    }

    void define(MarketSpec spec) {
        markets.putIfAbsent(spec.marketId(), new MarketView(spec));
    }

    void define(ProductSpec spec) {
        MarketView market = market(spec.marketId());
        products.putIfAbsent(spec.productId(), new ProductView(spec, market, protocolVersion));
    }

    /**
     * While the first state image runs, an instrument can be listed before those that it is made of are known. It then waits for them.
     */
    void list(InstrumentSpec spec, long timestampNs) {
        InstrumentView known = instruments.get(spec.instrumentId());
        if (known == null) {
            if (add(spec, timestampNs)) {
                waiting.remove(spec.instrumentId());
                waiting.values().removeIf(each -> add(each, timestampNs));
            } else {
                waiting.put(spec.instrumentId(), spec);
            }
        }
    }

    /** Adds an instrument unless its underlying or a leg is unknown. @return whether it did */
    private boolean add(InstrumentSpec spec, long timestampNs) {
        InstrumentView underlying =
                spec.option() == null ? null : instruments.get(spec.option().underlyingId());
        InstrumentView first =
                spec.spread() == null ? null : instruments.get(spec.spread().firstLegId());
        InstrumentView second =
                spec.spread() == null ? null : instruments.get(spec.spread().secondLegId());
        if (spec.option() != null && underlying == null || spec.spread() != null && (first == null || second == null)) {
            return false;
        }
        InstrumentView view = new InstrumentView(spec, product(spec.productId()), timestampNs, detail);
        view.setUnderlying(underlying);
        if (spec.kind() == InstrumentKind.MONTH_FUTURE) {
            view.setWholeMonth(wholeMonth(spec));
            adoptRests(view);
        }
        if (spec.spread() != null) {
            view.setLegs(first, second);
        }
        instruments.put(spec.instrumentId(), view);
        byId.put(spec.instrumentId(), view);
        live.put(spec.instrumentId(), view);
        dropLiveCopy();
        bySymbol.put(spec.symbol(), view);
        if (underlying != null) {
            optionsByFuture
                    .computeIfAbsent(spec.option().underlyingId(), unused -> new ConcurrentSkipListMap<>())
                    .put(spec.instrumentId(), view);
        }
        return true;
    }

    void expire(InstrumentView instrument, int businessDay, long finalMicros, int fixings) {
        live.remove(instrument.spec.instrumentId());
        dropLiveCopy();
        instrument.expire(businessDay, finalMicros, fixings);
    }

    /** A state image goes by id, so a future on the rest of a month can come before its month. */
    private void adoptRests(InstrumentView month) {
        for (InstrumentView rest : instruments.values()) {
            if (month.isWholeMonth()
                    && rest.spec.kind() == InstrumentKind.MONTH_FUTURE
                    && rest.deliveryTerms == null
                    && isRestOf(rest.spec, month)) {
                rest.setWholeMonth(month);
            }
        }
    }

    private static boolean isRestOf(InstrumentSpec rest, InstrumentView month) {
        return month.spec.productId() == rest.productId()
                && month.spec.lastFixingDay() == rest.lastFixingDay()
                && month.spec.firstFixingDay() < rest.firstFixingDay();
    }

    /** Forgets an instrument. A mirror that is reading its first state image may not know it. */
    void remove(int instrumentId) {
        waiting.remove(instrumentId);
        InstrumentView removed = instruments.remove(instrumentId);
        byId.remove(instrumentId);
        if (removed == null) {
            return;
        }
        live.remove(instrumentId);
        dropLiveCopy();
        bySymbol.remove(removed.spec.symbol());
        optionsByFuture.remove(instrumentId);
        if (removed.underlying() != null) {
            optionsByFuture.get(removed.underlying().spec.instrumentId()).remove(instrumentId);
        }
        removed.holders.forEach(account -> account.removeInstrument(instrumentId));
        removed.legs().forEach(leg -> leg.spreads().remove(removed));
        // Accounts' past orders and trades keep the object alive, so it must not keep its own history.
        removed.holders.clear();
        if (removed.tape.last() != null) {
            removedTradesNs = Math.max(removedTradesNs, removed.tape.last().timestampNs());
        }
        removed.tape.clear();
        removed.candles.clear();
    }

    /** The listed month of whose days a future has the last ones, else null. */
    private InstrumentView wholeMonth(InstrumentSpec rest) {
        for (InstrumentView month : instruments.values()) {
            if (month.isWholeMonth() && isRestOf(rest, month)) {
                return month;
            }
        }
        return null;
    }

    void setSpreads(CommoditySpreads newSpreads) {
        spreads = newSpreads;
    }

    void add(SettlementView settlement) {
        settlement.instrument().addSettlement(settlement);
        if (detail.has(Detail.HISTORY)) {
            settlements.addLast(settlement);
            if (settlements.size() > MAX_SETTLEMENTS) {
                settlements.removeFirst();
            }
        }
    }

    /** Log time of the latest trade that was forgotten with its instrument; 0 if none was. */
    public long removedTradesNs() {
        return removedTradesNs;
    }

    /** Daily settlements and expiries of all instruments, newest first. */
    public Iterator<SettlementView> settlementsNewestFirst() {
        return settlements.descendingIterator();
    }

    /** Sets a product's policy; risk arrays of another kind are no more. */
    void setPolicy(MarginPolicy policy) {
        ProductView product = product(policy.productId());
        boolean other = !policy.isSameKind(product.policy());
        product.setMarginPolicy(policy);
        for (InstrumentView instrument : instruments.values()) {
            if (other && instrument.product == product) {
                instrument.forgetRiskArray();
            }
        }
    }

    /** The spreads between products, as they were set. */
    public CommoditySpreads commoditySpreads() {
        return spreads;
    }

    /** The spreads between products, by the products' present charges. */
    public CreditSpreads creditSpreads() {
        return new CreditSpreads(spreads, id -> product(id).spreadCharges());
    }

    public PayoffCodes payoffCodes() {
        return payoffCodes;
    }

    /** Returns the latest business day of any market, in days since 1970-01-01; {@link Integer#MIN_VALUE} without a market. */
    @Internal
    public int latestBusinessDay() {
        int latest = Integer.MIN_VALUE;
        for (MarketView market : markets.values()) {
            latest = Math.max(latest, market.businessDay());
        }
        return latest;
    }

    public Collection<MarketView> markets() {
        return markets.values();
    }

    public Collection<ProductView> products() {
        return products.values();
    }

    /** All instruments, including expired ones until they are removed. */
    public Collection<InstrumentView> instruments() {
        return instruments.values();
    }

    /** Instruments that have not expired. */
    public List<InstrumentView> live() {
        List<InstrumentView> copy = liveCopy;
        if (copy != null) {
            return copy;
        }
        synchronized (live) {
            liveCopy = List.copyOf(live.values());
            return liveCopy;
        }
    }

    private void dropLiveCopy() {
        synchronized (live) {
            liveCopy = null;
        }
    }

    /** Those of them that can be held, which have marks, risk arrays and settlements: all but spreads. */
    public List<InstrumentView> held() {
        return live().stream()
                .filter(instrument -> !instrument.spec.kind().hasLegs())
                .toList();
    }

    /** Options on a future, expired ones too. */
    public Collection<InstrumentView> optionsOn(int futureId) {
        return optionsByFuture.getOrDefault(futureId, Map.of()).values();
    }

    /** The market, which must exist. */
    public MarketView market(int marketId) {
        return known("market", marketId, markets);
    }

    /** The product, which must exist. */
    public ProductView product(int productId) {
        return known("product", productId, products);
    }

    /** The instrument, which must exist. */
    public InstrumentView instrument(int instrumentId) {
        return known("instrument", instrumentId, byId);
    }

    private static <T> T known(String what, int id, Map<Integer, T> all) {
        T known = all.get(BoxedIds.of(id));
        if (known == null) {
            throw new UnknownReference(what, id);
        }
        return known;
    }

    /** The instrument with this id. */
    public Optional<InstrumentView> byId(int instrumentId) {
        return Optional.ofNullable(byId.get(BoxedIds.of(instrumentId)));
    }

    /** The instrument of this name. */
    public Optional<InstrumentView> bySymbol(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    /** The market with this id. */
    public Optional<MarketView> marketById(int marketId) {
        return Optional.ofNullable(markets.get(marketId));
    }

    /** The market with this code. */
    public Optional<MarketView> marketByCode(String code) {
        return markets.values().stream()
                .filter(market -> market.spec.code().equals(code))
                .findFirst();
    }

    /** The product with this id. */
    public Optional<ProductView> productById(int productId) {
        return Optional.ofNullable(products.get(productId));
    }

    /** The product with this code, in any case of letters; of a commodity that has a perpetual alone, the perpetual's. */
    public Optional<ProductView> productByCode(String code) {
        return products.values().stream()
                .filter(product -> product.spec.code().equalsIgnoreCase(code))
                .findFirst()
                .or(() -> products.values().stream()
                        .filter(product -> product.spec.isCalled(code))
                        .findFirst());
    }

    /** How many accounts have had a position in the instrument; 0 in a mirror without accounts. */
    public int holders(InstrumentView instrument) {
        return instrument.holders.size();
    }
}
