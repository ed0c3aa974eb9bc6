package org.calx.gateway.shape;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.rpc.RpcException;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** A gateway that is older than the exchange is told constants that it does not know: null. */
class NewerExchangeTest {
    @Test
    void whatIsNotKnownIsCalledUnknown() {
        assertThat(Codes.of((OrderType) null)).isEqualTo("unknown");
        assertThat(Codes.of((TimeInForce) null)).isEqualTo("unknown");
        assertThat(Codes.of((MarketPhase) null)).isEqualTo("unknown");
        assertThat(Codes.of((CancelReason) null)).isEqualTo("unknown");
        assertThat(RpcException.refused(null).symbol()).isEqualTo("unknown_refusal");
    }

    @Test
    void anOrderThatWasRefusedForAnUnknownReasonNamesItsInstrument() {
        VenueMirror mirror = new VenueMirror(Detail.LISTINGS);
        ExchangeEvent[] events = {
            new ExchangeEvent.VenueOpened(1, VenueLimits.defaults()),
            new ExchangeEvent.MarketDefined(new MarketSpec(1, "COMPUTE", 20_000)),
            new ExchangeEvent.ProductDefined(
                    new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")),
            new ExchangeEvent.InstrumentListed(
                    new InstrumentSpec(1, "H100-31DEC26", 1, 20_000, 20_030, 20_030, 730, 2_500_000))
        };
        for (ExchangeEvent event : events) {
            mirror.onEvent(1, 0, true, event);
        }
        ExchangeEvent.OrderRefused refused = new ExchangeEvent.OrderRefused(1, 1, Side.BUY, null, 5, 4, 0, 0, 0, 0);
        assertThat(RefusalShape.detail(refused, mirror.listings().instrument(1)).toString())
                .isEqualTo("{\"instrument_name\":\"H100-31DEC26\"}");
    }
}
