package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.core.engine.TestVenue.DOLLAR;
import static org.calx.core.engine.TestVenue.FIRST_DAY;
import static org.calx.core.engine.TestVenue.PRODUCT;

import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.QuarterTerms;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.calx.model.YearTerms;
import org.junit.jupiter.api.Test;

/**
 * A year of 12 months of 30 days and 730 units each, instruments 1 to 12; its quarters are 13 to 16, with prices of 2.40, 2.50, 2.60 and
 * 2.70, and it is 17. Accounts 1 and 2 trade it at 2.50.
 */
class YearTest {
    private static final int FIRST_QUARTER = 13;
    private static final int YEAR = 17;
    private static final int FIRST_FIXING_DAY = FIRST_DAY + 10;
    private static final int MONTH_DAYS = 30;
    private static final int MONTH_UNITS = 730;

    private final TestVenue venue = new TestVenue(new VenueLimits(4, 32, 64, 16, 16, 64, 16), 2, 0);

    YearTest() {
        venue.goToNewestVersion();
        for (int month = 0; month < 12; month++) {
            list(1 + month, month, 1, 2_500_000, null, null);
        }
        for (int quarter = 0; quarter < 4; quarter++) {
            int month = 3 * quarter;
            QuarterTerms months = new QuarterTerms(month + 1, month + 2, month + 3);
            list(FIRST_QUARTER + quarter, month, 3, 2_400_000 + 100_000 * quarter, months, null);
        }
        list(YEAR, 0, 12, 2_500_000, null, new YearTerms(13, 14, 15, 16));
    }

    private void list(int id, int firstMonth, int months, long priceMicros, QuarterTerms quarter, YearTerms year) {
        int firstDay = FIRST_FIXING_DAY + firstMonth * MONTH_DAYS;
        int lastDay = firstDay + months * MONTH_DAYS - 1;
        operate(new OperatorCommand.ListInstrument(new InstrumentSpec(
                id,
                "H100-" + id,
                PRODUCT,
                firstDay,
                lastDay,
                months == 1 ? lastDay : months == 3 ? firstDay - 1 : FIRST_DAY,
                months * MONTH_UNITS,
                priceMicros,
                null,
                quarter,
                year)));
        venue.exchange.setRiskArray(venue.next(), id, 1, TestVenue.scanArray(200 * months * DOLLAR));
        assertThat(venue.lastReason()).isEqualTo(RejectReason.NONE);
    }

    private void operate(OperatorCommand command) {
        venue.exchange.operate(venue.next(), command);
        assertThat(venue.lastReason()).as("%s", command).isEqualTo(RejectReason.NONE);
    }

    /** It ends at the quarters' average, 2.55: a buyer of 2 lots at 2.50 gains 2 × 8,760 × 0.05 = 876 dollars. */
    @Test
    void aLotBecomesALotOfEachQuarter() {
        venue.submit(2, YEAR, Side.SELL, 250, 2);
        venue.submit(1, YEAR, Side.BUY, 250, 2);
        operate(new OperatorCommand.SetMarketPhase(TestVenue.MARKET, FIRST_DAY, MarketPhase.CLOSED));
        for (int quarter = FIRST_QUARTER; quarter < YEAR; quarter++) {
            operate(new OperatorCommand.SettleInstrument(quarter, FIRST_DAY));
        }
        venue.exchange.operate(venue.next(), new OperatorCommand.ExpireInstrument(YEAR, FIRST_DAY));
        long openValueMicros = 2 * 3 * MONTH_UNITS * 2_550_000L;
        assertThat(venue.takeEvents())
                .anyMatch(event -> event.startsWith("posted ")
                        && event.contains(" " + Currency.USD + " ")
                        && event.contains(" " + 876 * DOLLAR))
                .contains(
                        "positionChanged 1 " + YEAR + " 0 0",
                        "positionChanged 1 " + FIRST_QUARTER + " 2 " + openValueMicros,
                        "positionChanged 1 " + (YEAR - 1) + " 2 " + openValueMicros,
                        "positionChanged 2 " + FIRST_QUARTER + " -2 " + -openValueMicros);
        assertThat(venue.exchange.audit()).isPositive();
    }

    @Test
    void itsPartsAreQuartersAndNotMonths() {
        venue.exchange.operate(
                venue.next(),
                new OperatorCommand.ListInstrument(new InstrumentSpec(
                        YEAR + 1,
                        "H100-OTHER",
                        PRODUCT,
                        FIRST_FIXING_DAY,
                        FIRST_FIXING_DAY + 4 * MONTH_DAYS - 1,
                        FIRST_DAY,
                        4 * MONTH_UNITS,
                        2_500_000,
                        null,
                        null,
                        new YearTerms(1, 2, 3, 4))));
        assertThat(venue.lastReason()).isEqualTo(RejectReason.INVALID_PARAMETER);
    }
}
