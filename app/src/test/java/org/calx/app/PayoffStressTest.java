package org.calx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.calx.api.client.OrderRequest;
import org.calx.app.risk.VenueBooks;
import org.calx.contracts.terms.Contract;
import org.calx.contracts.terms.ContractFile;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.PayoffCode;
import org.calx.model.Side;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

class PayoffStressTest {
    @Test
    void aPayoffIsNoFutureAndItsCapCoversNoOtherLoss() {
        try (SmallVenue venue = new SmallVenue()) {
            int day = SmallVenue.FIRST_DAY;
            Contract digital = ContractFile.example("digital", Map.of());
            PayoffCode.partsOf(digital.code()).forEach(part -> venue.done(venue.operator.order(part)));
            venue.done(venue.operator.listPayoff(
                    InstrumentSpec.payoff(16, "D", 1, day, day, day, 1_000_000, digital.terms())));
            venue.done(venue.operator.openAccount(13, "seller"));
            venue.done(venue.operator.deposit(13, Currency.USD, 1_000_000_000));
            venue.done(venue.operator.submitOrder(OrderRequest.limit(13, 16, Side.SELL, 100, 5)));
            venue.done(venue.operator.submitOrder(OrderRequest.limit(SmallVenue.TRADER_ACCOUNT, 16, Side.BUY, 100, 5)));
            VenueMirror mirror = new VenueMirror(Detail.ORDERS);
            venue.tell(mirror);

            assertThat(mirror.accounts().get(13).requirementMicros(Currency.USD))
                    .isEqualTo(500_000_000);
            assertThat(VenueBooks.of(mirror, Currency.USD, null).get("13 seller"))
                    .satisfies(books -> {
                        assertThat(books.exposures()).isEmpty();
                        assertThat(books.margin()).isZero();
                    });
        }
    }
}
