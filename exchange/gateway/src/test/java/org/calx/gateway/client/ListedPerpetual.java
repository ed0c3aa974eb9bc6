package org.calx.gateway.client;

import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.PerpetualTerms;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.Side;

/** A perpetual of a {@link GatewayVenue}, which the maker offers at 2.52, its mark, while its index is 2.50. */
final class ListedPerpetual {
    /** Number of the instrument, and of its product. */
    private static final int ID = 6;

    private final GatewayVenue venue;

    /** Lists it, and waits until the gateway knows. */
    ListedPerpetual(GatewayVenue venue) {
        this.venue = venue;
        ExchangeClient operator = venue.operator;
        ProductSpec product =
                new ProductSpec(ID, "H100-PERPETUAL", ProductClass.COMPUTE, 1, Currency.USD, 1_000, "GPU-hour");
        venue.done(operator.defineProduct(product));
        venue.done(operator.setProductParameters(
                new ProductParameters(ID, 0, 0, 0, 200, 50, 25_000, 25_000, 0, 0, 10_000, 3_600_000_000_000L)));
        venue.done(
                operator.listInstrument(InstrumentSpec.perpetual(ID, product, 1, 2_520_000, new PerpetualTerms(50))));
        venue.done(operator.setRiskArray(ID, 1, ScenarioArray.ofFuture(500_000)));
        venue.done(
                operator.publishFixing(new Fixing(ID, GatewayVenue.FIRST_DAY, 2_500_000, 5, FixingStatus.PRELIMINARY)));
        venue.done(operator.submitOrder(OrderRequest.limit(GatewayVenue.MAKER_ACCOUNT, ID, Side.SELL, 2_520, 1_000)));
        venue.awaitGateway();
    }

    /** Its holders pay each other the funding of the first day. */
    void fund() {
        venue.endDay();
        venue.done(venue.operator.settleInstrument(ID, GatewayVenue.FIRST_DAY));
        venue.done(venue.operator.payFunding(ID, GatewayVenue.FIRST_DAY));
        venue.awaitGateway();
    }
}
