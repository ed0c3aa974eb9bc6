package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.LegPrices;
import org.calx.model.PolicyKind;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;
import org.calx.model.SpreadTerms;

/** What is listed, as far as one contract can depend on others and on its product. */
public interface ListedContracts {

    /** Whether there is an instrument with this id; any {@code int} may be asked. */
    boolean exists(int instrumentId);

    /** The definition of an instrument that exists. */
    InstrumentSpec spec(int instrumentId);

    /** Whether an instrument that exists was finally settled. */
    boolean isExpired(int instrumentId);

    /** Its last settlement price, micros per unit; after expiry the final one. */
    long settlementMicros(int instrumentId);

    /** The business date of that price. */
    int settledDay(int instrumentId);

    /** How many fixings its final settlement price is the average of; 0 before expiry. */
    int fixingCount(int instrumentId);

    /** What kind of commodity a product is. */
    ProductClass productClass(int productId);

    /** Whether prices of two products can be subtracted: they have one market, currency, tick and unit. */
    boolean areAlike(int productId, int otherProductId);

    /** Whether two products trade in one market and are paid in one currency. */
    boolean arePaidAlike(int productId, int otherProductId);

    /** How the prices of a spread's legs compare. */
    LegPrices legPrices(int spreadId);

    /** Why two month futures that could be legs of a spread are not, or {@link RejectReason#NONE}: they have one, or too many. */
    RejectReason checkLegs(SpreadTerms terms);

    /** How a product's margin is computed. */
    PolicyKind policyKind(int productId);

    /** The staged modules of programmable payoffs; by default none. */
    default PayoffModules payoffModules() {
        return new PayoffModules();
    }
}
