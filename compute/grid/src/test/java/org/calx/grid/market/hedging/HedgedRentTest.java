package org.calx.grid.market.hedging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.SELLER;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import org.calx.grid.Market;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.money.TaxTestBase;
import org.calx.grid.service.GridService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A buyer at a German venue is long 8 lots at 2.50, and the index is 3.25. */
class HedgedRentTest extends ConversionTestBase {
    @Override
    protected String config() {
        return TaxTestBase.GERMAN_VAT;
    }

    @Test
    void aConversionAddsTaxToTheIndexAndTheBasis() {
        convert(ALICE, quote(SELLER, OrderSide.SELL, "0.75"), 8);
        assertThat(latest(ALICE).sum().price()).isEqualByComparingTo("4.76");
        assertThat(market.held(ALICE)).as("8 lots of 730 hours").isEqualByComparingTo("27798.40");
    }

    /** The futures have gained 0.75 an hour, which is 4,380. The rent of 4.76 is 4.00 net, so the hedged price is 3.25. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theGainIsSpreadOverTheHoursWithoutTax(boolean isOfEarlierRelease) {
        convert(ALICE, quote(SELLER, OrderSide.SELL, "0.75"), 8);
        market.work();
        LeaseView lease = market.liveLeases(ALICE).getFirst();
        GridService service = (GridService) market.grid.service;
        if (isOfEarlierRelease) {
            service.transact(grid -> {
                grid.leases.get(lease.leaseId()).includeTax(null);
                return grid.sql().update("UPDATE traded_lease SET all_in_micros = 4760000 - 750000");
            });
        }
        market.pass(lease.startS() - market.nowS);
        market.pass(24 * Market.HOUR);
        market.settle();

        BigDecimal hours = service.holdings(ALICE).usage().getFirst().hours();
        assertThat(new BigDecimal("4380")
                        .subtract(service.deferredGains(ALICE).getFirst().amount()))
                .isPositive()
                .isEqualByComparingTo(hours.multiply(new BigDecimal("0.75")));
    }

    @Test
    void aRejectedRentalNamesTheMarginAndTheMissingCashOnlyToItsBuyer() {
        long[] lossesMicros = new long[16];
        Arrays.fill(lossesMicros, 500_000_000L);
        market.venue.done(market.venue.operator.setRiskArray(FUTURE, 2, lossesMicros));
        market.allow(ALICE, 200_000);
        LeaseView lease = market.rent(ALICE, Market.h100(8, 1_500, Tier.STANDARD));

        assertThat(lease.notes().getLast().text())
                .as("108,000 against 100,000 of cash")
                .contains("lacks 12000.00 of cash beyond its margin of 4000.00");
        assertThat(market.call(SELLER, "get_sales", Map.of(), JsonNode.class).toString())
                .doesNotContain("margin");
    }
}
