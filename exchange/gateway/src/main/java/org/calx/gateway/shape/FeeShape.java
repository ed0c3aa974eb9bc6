package org.calx.gateway.shape;

import java.util.Collection;
import org.calx.gateway.json.Json;
import org.calx.model.FeeTier;
import org.calx.view.AccountView;
import org.calx.view.ProductView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What an account pays for fills by its tier. */
public final class FeeShape {
    private FeeShape() {}

    /** Adds its fees in the products where it has a tier. */
    public static ObjectNode put(ObjectNode json, AccountView account, Collection<ProductView> products) {
        ArrayNode list = json.putArray("fees");
        for (ProductView product : products) {
            int tier = account.feeTier(product.spec.productId());
            if (tier != 0 && product.parameters() != null) {
                FeeTier fees = product.fees(tier);
                list.addObject()
                        .put("currency", product.spec.code())
                        .put("tier", tier)
                        .put("fee_type", "fixed")
                        .put("maker_fee", Json.micros(fees.makerFeeMicrosPerLot()))
                        .put("taker_fee", Json.micros(fees.takerFeeMicrosPerLot()));
            }
        }
        return json;
    }
}
