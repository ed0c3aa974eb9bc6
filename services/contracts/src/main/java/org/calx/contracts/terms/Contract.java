package org.calx.contracts.terms;

import org.calx.contracts.value.Market;
import org.calx.contracts.wasm.PayoffModule;
import org.calx.model.PayoffTerms;

/**
 * An admitted module with its terms, and the assumptions by which it is drawn, priced and proved.
 *
 * @param name the middle part of its instrument's name
 * @param terms with a second product id of 1 if it reads a second index
 * @param index the code of the product whose fixings it reads; empty if that is not stated
 * @param secondIndex the same of the second index; empty if there is none
 * @param days fixings in the observation period
 */
public record Contract(
        String name,
        byte[] code,
        PayoffModule module,
        PayoffTerms terms,
        String index,
        String secondIndex,
        int days,
        Market market,
        long minPriceMicros,
        long maxPriceMicros) {

    /** Whether it reads a second index. */
    public boolean hasSecondIndex() {
        return !secondIndex.isEmpty();
    }

    /** Its terms at a venue, where the second index has this product id. */
    public PayoffTerms termsWith(int secondProductId) {
        return new PayoffTerms(
                terms.module(),
                terms.capMicros(),
                terms.fallbackMicros(),
                terms.fuel(),
                secondProductId,
                terms.parameters());
    }
}
