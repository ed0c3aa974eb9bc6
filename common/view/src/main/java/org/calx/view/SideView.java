package org.calx.view;

import org.calx.api.event.ExchangeEvent.SideLotsSet;
import org.calx.model.Side;

/**
 * The long or the short lots of a position, in an account that keeps them apart.
 *
 * @param lots unsigned
 * @param todayLots those of them that were opened on this business date
 * @param entryPriceMicros the average price per unit at which they were opened; 0 without lots
 */
public record SideView(long lots, long todayLots, long entryPriceMicros) {
    static final SideView FLAT = new SideView(0, 0, 0);

    /** Whether the account keeps long and short lots apart. Any thread may ask. */
    public static boolean areKeptBy(AccountView account) {
        return account.keepsLotsApart;
    }

    /** The long lots for {@link Side#BUY}, else the short ones. An account with net positions has none. */
    public static SideView of(AccountView account, InstrumentView instrument, Side side) {
        return instrument.product.market.side(account.accountId, instrument.spec.instrumentId(), side);
    }

    static SideView of(SideLotsSet event, Side side) {
        return side == Side.BUY
                ? new SideView(event.longLots(), event.longTodayLots(), event.longPriceMicros())
                : new SideView(event.shortLots(), event.shortTodayLots(), event.shortPriceMicros());
    }

    /** Whether the account has lots on either side, even if they offset each other. */
    public static boolean areHeld(AccountView account, InstrumentView instrument) {
        return account.keepsLotsApart
                && (of(account, instrument, Side.BUY).lots | of(account, instrument, Side.SELL).lots) != 0;
    }

    /** The lots from earlier business dates. */
    public long olderLots() {
        return lots - todayLots;
    }
}
