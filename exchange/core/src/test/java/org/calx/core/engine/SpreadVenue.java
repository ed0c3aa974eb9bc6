package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.trading.OrderEntry;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OperatorCommand;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.SpreadTerms;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;

/**
 * Three months of H100 and the second of them of B200, each at 2.50 and with a scan of 200 dollars a lot; the spreads between neighbouring months,
 * and the one between the products. Not behind the door of an exchange, so that what accounts have can be asked.
 */
final class SpreadVenue {
    static final int FIRST = 1;
    static final int SECOND = 2;
    static final int THIRD = 3;
    static final int OTHER = 4;
    static final int FIRST_SECOND = 5;
    static final int SECOND_THIRD = 6;
    static final int OTHER_SECOND = 7;
    static final int INSTRUMENTS = 7;

    private static final int H100 = 1;
    private static final int B200 = 2;
    private static final int MONTH_DAYS = 30;

    final Venue venue;
    final OperatorDesk desk;
    final Invariants invariants;
    long nowNs = 1;

    /** @param takerFeeMicros which is twice the maker's rebate */
    SpreadVenue(ExchangeEvents events, int accounts, long dollars, long takerFeeMicros) {
        venue = new Venue(new VenueLimits(8, 16, 1024, 64, 16, 64, 16), events, 512, () -> nowNs);
        desk = new OperatorDesk(venue);
        invariants = new Invariants(venue);
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            operate(new OperatorCommand.SetProtocolVersion(version));
        }
        operate(new OperatorCommand.DefineMarket(new MarketSpec(1, "COMPUTE", TestVenue.FIRST_DAY)));
        for (int product = H100; product <= B200; product++) {
            operate(new OperatorCommand.DefineProduct(new ProductSpec(
                    product, "P" + product, ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
            operate(new OperatorCommand.SetProductParameters(new ProductParameters(
                    product,
                    -takerFeeMicros / 2,
                    takerFeeMicros,
                    0,
                    20,
                    5,
                    1_000,
                    5_000,
                    0,
                    10,
                    10,
                    Long.MAX_VALUE / 4)));
        }
        for (int id = FIRST; id <= OTHER; id++) {
            operate(new OperatorCommand.ListInstrument(
                    id == OTHER ? spec(id, B200, 1, null) : spec(id, H100, id - 1, null)));
            venue.clearing.setRiskArray(id, 1, TestVenue.scanArray(200 * TestVenue.DOLLAR));
        }
        operate(new OperatorCommand.ListInstrument(spec(FIRST_SECOND, H100, 0, new SpreadTerms(FIRST, SECOND))));
        operate(new OperatorCommand.ListInstrument(spec(SECOND_THIRD, H100, 1, new SpreadTerms(SECOND, THIRD))));
        operate(new OperatorCommand.ListInstrument(spec(OTHER_SECOND, B200, 1, new SpreadTerms(OTHER, SECOND))));
        for (int account = 1; account <= accounts; account++) {
            operate(new OperatorCommand.OpenAccount(account, "account " + account));
            operate(new OperatorCommand.Deposit(account, Currency.USD, dollars * TestVenue.DOLLAR));
        }
        operate(new OperatorCommand.SetMarketPhase(1, TestVenue.FIRST_DAY, MarketPhase.OPEN));
    }

    static InstrumentSpec spec(int id, int product, int month, SpreadTerms terms) {
        int firstDay = TestVenue.FIRST_DAY + month * MONTH_DAYS;
        int lastDay = firstDay + MONTH_DAYS - 1;
        long price = terms == null ? 2_500_000 : 0;
        return new InstrumentSpec(
                id, "I" + id, product, firstDay, lastDay, lastDay, TestVenue.UNITS, price, null, null, null, terms);
    }

    void operate(OperatorCommand command) {
        assertThat(desk.carryOut(command, nowNs)).as("%s", command).isEqualTo(RejectReason.NONE);
        end();
    }

    /** What a command ends with. */
    void end() {
        nowNs++;
        venue.trading.endDated(nowNs);
        venue.trading.endCommand(nowNs);
        venue.clearing.endCommand();
        invariants.checkTouched();
    }

    static OrderEntry order(int account, int instrument, Side side, long ticks, long lots) {
        OrderEntry order = new OrderEntry();
        order.accountId = account;
        order.instrumentId = instrument;
        order.side = side;
        order.type = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GOOD_TIL_CANCELLED;
        order.priceTicks = ticks;
        order.quantityLots = lots;
        return order;
    }

    RejectReason enter(OrderEntry order) {
        RejectReason reason = venue.trading.intake().enter(1, order, nowNs);
        end();
        return reason;
    }

    long requirementMicros(int account) {
        return venue.clearing.requirementMicros(account, Currency.USD);
    }

    long equityMicros(int account) {
        return venue.clearing.equityMicros(account, Currency.USD);
    }
}
