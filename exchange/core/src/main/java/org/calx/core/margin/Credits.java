package org.calx.core.margin;

import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.reference.SpreadTables;
import org.calx.margin.CreditSpreads;
import org.calx.margin.SpreadBox;
import org.calx.margin.SpreadCharges;

/**
 * What spreads between products take off an account's requirement, whatever fills. Kept per row of {@link MarginTable};
 * computed again when asked for after anything of the account has changed, from what each product's row keeps.
 */
final class Credits {
    private final SpreadTables tables;
    private final Instruments instruments;
    private final MarginTable table;
    private final ContractRates rates;
    private final boolean[] fresh;
    private long[] low = {};
    private long[] high = {};
    private long[] consumed = {};
    private long[] micros = {};

    private int orderInstrument;
    private int orderSign;
    private long orderLots;
    private long netLowWith;
    private long netHighWith;

    Credits(int maxAccounts, Products products, Instruments instruments, MarginTable table, ContractRates rates) {
        tables = products.spreads();
        this.instruments = instruments;
        this.table = table;
        this.rates = rates;
        fresh = new boolean[maxAccounts + 1];
    }

    /** Something of the account has changed. */
    void invalidate(int accountId) {
        fresh[accountId] = false;
    }

    /** Updates what {@link MarginTable} has of the account. */
    void update(int accountId) {
        if (!tables.areAnyCredited() || fresh[accountId]) {
            return;
        }
        CreditSpreads spreads = tables.credits();
        orderInstrument = 0;
        compute(accountId, spreads);
        for (int place = 0; place < spreads.places(); place++) {
            int row = table.rows().find(accountId, spreads.productId(place));
            if (row != MarginTable.NONE) {
                table.setCredit(row, micros[place]);
            }
        }
        fresh[accountId] = true;
    }

    /**
     * Counts them as they would be with one more order; {@link #microsWith} holds until the next call.
     *
     * @param with what calendar spreads of the order's product would leave
     */
    void computeWith(int accountId, int instrumentId, int sign, long lots, SpreadBox with) {
        orderInstrument = instrumentId;
        orderSign = sign;
        orderLots = lots;
        netLowWith = with.netLow();
        netHighWith = with.netHigh();
        compute(accountId, tables.credits());
    }

    /** The credit of the product at this place of {@link CreditSpreads}. */
    long microsWith(int place) {
        return micros[place];
    }

    private void compute(int accountId, CreditSpreads spreads) {
        int places = spreads.places();
        if (low.length < places) {
            low = new long[places];
            high = new long[places];
            consumed = new long[places];
            micros = new long[places];
        }
        for (int place = 0; place < places; place++) {
            setNet(accountId, spreads, place);
        }
        spreads.form(low, high, consumed);
        for (int place = 0; place < places; place++) {
            micros[place] = consumed[place] == 0 ? 0 : creditMicros(accountId, spreads, place);
        }
    }

    private void setNet(int accountId, CreditSpreads spreads, int place) {
        int productId = spreads.productId(place);
        int row = table.rows().find(accountId, productId);
        SpreadCharges charges = tables.charges(productId);
        if (hasOrderIn(productId)) {
            low[place] = netLowWith * spreads.finer(place);
            high[place] = netHighWith * spreads.finer(place);
        } else if (row == MarginTable.NONE) {
            low[place] = 0;
            high[place] = 0;
        } else {
            low[place] = table.boxes().netLow(row, charges) * spreads.finer(place);
            high[place] = table.boxes().netHigh(row, charges) * spreads.finer(place);
        }
    }

    private boolean hasOrderIn(int productId) {
        return orderInstrument != 0 && instruments.productId(orderInstrument) == productId;
    }

    private long creditMicros(int accountId, CreditSpreads spreads, int place) {
        int productId = spreads.productId(place);
        boolean ordered = hasOrderIn(productId);
        int row = table.rows().find(accountId, productId);
        if (ordered && instruments.isPremiumStyle(orderInstrument)
                || table.policies().isIn(productId)
                        && table.policies().options().couldHoldAny(row)) {
            return 0;
        }
        long cap = tables.charges(productId).charges().priceRiskCapMicros();
        if (!ordered) {
            return table.creditMicros(row, consumed[place], spreads.units(), cap);
        }
        int offset = rates.arrayOffset(accountId, orderInstrument);
        return table.creditWithMicros(row, offset, orderSign, orderLots, consumed[place], spreads.units(), cap);
    }
}
