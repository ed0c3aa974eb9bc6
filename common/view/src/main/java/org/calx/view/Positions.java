package org.calx.view;

import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.EntryValue;
import org.calx.model.PositionEffect;
import org.calx.model.ProtocolVersion;

/** What accounts hold, what that has cost, and what they have made with what they have closed. */
final class Positions {
    private static final int SIDES = 2;

    private final Accounts accounts;
    private final Listings listings;
    private final Changes changes;
    private int version = ProtocolVersion.FIRST.number();
    private ExchangeEvent.TradeBusted busted;
    private int sidesBusted;

    Positions(Accounts accounts, Listings listings, Changes changes) {
        this.accounts = accounts;
        this.listings = listings;
        this.changes = changes;
    }

    void change(ExchangeEvent.PositionChanged event) {
        AccountView account = accounts.get(event.accountId());
        InstrumentView instrument = listings.instrument(event.instrumentId());
        PositionView before = account.position(instrument);
        long lots = event.positionLots() - before.lots();
        long entryMicros = before.entryValueMicros();
        long realisedMicros = before.realisedMicros();
        // A settlement changes what it has cost and no lots.
        if (lots != 0) {
            MarketView market = instrument.product.market;
            long todayLots = market.todayLots(event.accountId(), event.instrumentId());
            market.setTodayLots(
                    event.accountId(),
                    event.instrumentId(),
                    PositionEffect.todayLotsAfter(todayLots, before.lots(), lots));
            long costMicros = Math.subtractExact(event.openValueMicros(), before.openValueMicros());
            entryMicros = EntryValue.after(before.lots(), before.entryValueMicros(), lots, costMicros);
            long tradedMicros = isBusted(instrument) ? valueMicros(instrument, lots, busted.priceTicks()) : costMicros;
            realisedMicros += entryMicros - before.entryValueMicros() - tradedMicros;
        }
        PositionView position = new PositionView(
                instrument,
                event.positionLots(),
                event.openValueMicros(),
                entryMicros,
                tellsRealised() ? realisedMicros : 0);
        instrument.movePosition(before.lots(), position.lots());
        account.setPosition(position);
        changes.positions.add(account, position);
        changes.accounts.add(account);
        changes.instruments.add(instrument);
    }

    void setTodayLots(ExchangeEvent.TodayLotsSet event) {
        MarketView market = listings.instrument(event.instrumentId()).product.market;
        market.setTodayLots(event.accountId(), event.instrumentId(), event.todayLots());
    }

    /** The account gets a position even where the sides offset each other, so that it is listed. */
    void setSides(ExchangeEvent.SideLotsSet event) {
        AccountView account = accounts.get(event.accountId());
        PositionView position = account.position(listings.instrument(event.instrumentId()));
        position.instrument().product.market.setSides(event);
        account.setPosition(position);
        changes.positions.add(account, position);
    }

    private boolean tellsRealised() {
        return version >= ProtocolVersion.SPREADS_AND_PROTECTIONS.number();
    }

    /** Of a row of a state image, or after a corrected trade. */
    void setEntryValue(ExchangeEvent.PositionEntered event) {
        AccountView account = accounts.get(event.accountId());
        PositionView position = account.position(listings.instrument(event.instrumentId()));
        set(account, position, event.entryValueMicros(), position.realisedMicros());
    }

    /** Of a row of a state image, or after a corrected trade. */
    void setRealised(ExchangeEvent.PositionRealised event) {
        AccountView account = accounts.get(event.accountId());
        PositionView position = account.position(listings.instrument(event.instrumentId()));
        set(account, position, position.entryValueMicros(), event.realisedMicros());
    }

    private void set(AccountView account, PositionView position, long entryMicros, long realisedMicros) {
        PositionView restated = new PositionView(
                position.instrument(), position.lots(), position.openValueMicros(), entryMicros, realisedMicros);
        account.setPosition(restated);
    }

    /** The positions of both sides change next: they get back what they have paid for the trade, whatever was settled since. */
    void bust(ExchangeEvent.TradeBusted event) {
        busted = event;
        sidesBusted = 0;
    }

    private boolean isBusted(InstrumentView instrument) {
        return busted != null && busted.instrumentId() == instrument.spec.instrumentId() && sidesBusted++ < SIDES;
    }

    /** One side pays the other the difference, and positions stay as they are. */
    void adjust(ExchangeEvent.TradeAdjusted event) {
        InstrumentView instrument = listings.instrument(event.instrumentId());
        long moreMicros = valueMicros(instrument, event.quantityLots(), event.newPriceTicks() - event.priceTicks());
        pay(accounts.get(event.buyerAccountId()), instrument, -moreMicros);
        pay(accounts.get(event.sellerAccountId()), instrument, moreMicros);
    }

    private void pay(AccountView account, InstrumentView instrument, long micros) {
        PositionView position = account.position(instrument);
        set(account, position, position.entryValueMicros(), position.realisedMicros() + micros);
    }

    private static long valueMicros(InstrumentView instrument, long lots, long ticks) {
        long micros = Math.multiplyExact(ticks, instrument.product.spec.tickMicros());
        return Math.multiplyExact(Math.multiplyExact(lots, instrument.spec.unitsPerLot()), micros);
    }

    /** From one version on it is remembered what positions were entered at; of older ones the last settlement counts. */
    void changeVersion(int newVersion) {
        if (newVersion == ProtocolVersion.AUCTIONS.number() && version == newVersion - 1) {
            for (AccountView account : accounts.all()) {
                for (PositionView position : List.copyOf(account.positions())) {
                    set(account, position, position.openValueMicros(), 0);
                }
            }
        }
        if (newVersion == ProtocolVersion.DEFAULTER_PAYS_FIRST.number() && version == newVersion - 1) {
            listings.markets().forEach(MarketView::resetTodayLots);
        }
        version = newVersion;
    }
}
