package org.calx.core.margin;

import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.core.reference.RiskArrays;
import org.calx.core.reference.Spreads;
import org.calx.margin.ScanningRisk;
import org.calx.model.Currency;
import org.calx.model.PolicyKind;
import org.calx.model.ProductParameters;
import org.calx.model.Rating;

/** What lots of a contract are worth, cost and could lose, by the tables that are in force. */
public final class ContractRates {
    private final Products products;
    private final Instruments instruments;
    private final Accounts accounts;

    ContractRates(Products products, Instruments instruments, Accounts accounts) {
        this.products = products;
        this.instruments = instruments;
        this.accounts = accounts;
    }

    /** The risk arrays, multiplied by rating. */
    long[] losses() {
        return instruments.riskArrays().losses();
    }

    /** Where the instrument's array for this account begins in {@link #losses}. */
    int arrayOffset(int accountId, int instrumentId) {
        return instruments.riskArrays().offset(instrumentId, rating(accountId));
    }

    /** The most that a lot of a future counts for, by its array or its percentage. @param sign +1 if it is long, −1 if short */
    long worstLotMicros(Rating rating, Instrument instrument, int sign) {
        RiskArrays arrays = instruments.riskArrays();
        return instrument.product().isPercent()
                ? Math.abs(arrays.others().percentMicros(instrument.id(), rating))
                : arrays.worstMicros(arrays.offset(instrument.id(), rating), sign);
    }

    Rating rating(int accountId) {
        return accounts.risk(accountId).rating();
    }

    /** The currency of its product. */
    public Currency currency(int instrumentId) {
        return instruments.currency(instrumentId);
    }

    Currency currencyOfProduct(int productId) {
        return products.spec(productId).currency();
    }

    /** The parameters of its product, null before they are first set. */
    public ProductParameters parameters(int instrumentId) {
        return products.parameters(instruments.productId(instrumentId));
    }

    /** The price by which lots count as exposure: the valuation price, of an option that of its underlying. */
    long notionalPriceMicros(int instrumentId) {
        int exposedTo = instruments.kind(instrumentId).exposedTo(instruments.spec(instrumentId));
        return instruments.prices().valuationMicros(exposedTo);
    }

    /** What one lot loses at once if it fills at this limit. */
    long lossAtOnceMicros(int instrumentId, int sign, long priceTicks) {
        return lossAtOnceMicros(instruments.row(instrumentId), sign, priceTicks);
    }

    static long lossAtOnceMicros(Instrument instrument, int sign, long priceTicks) {
        return ScanningRisk.lossAtOnceMicros(
                sign,
                priceTicks * instrument.tickMicros(),
                instrument.fillReferenceMicros(),
                instrument.unitsPerLot(),
                instrument.product().highestFeeMicrosPerLot());
    }

    /** Whether both legs of a spread are scanned in one product, so that one's gain is taken off the other's loss. */
    boolean areScannedTogether(int spreadId) {
        Spreads spreads = instruments.spreads();
        int productId = instruments.productId(spreads.firstLeg(spreadId));
        return productId == instruments.productId(spreads.secondLeg(spreadId))
                && products.policy(productId).kind() == PolicyKind.SPAN;
    }

    /** Value of signed lots at a price in micros per unit. */
    public long valueMicros(int instrumentId, long lots, long priceMicros) {
        return instruments.row(instrumentId).valueMicros(lots, priceMicros);
    }
}
