package org.calx.core.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.core.clearing.ClearingRig.FIRST_DAY;
import static org.calx.core.clearing.ClearingRig.USD;

import org.calx.core.contract.InstrumentRow;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.QuarterTerms;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Instruments 1 to 3 are months of one product, each of 730 units and valued at 2.50; the quarter is all three. */
class QuarterTest {
    private static final int QUARTER = 7;
    private static final int LAST_TRADING_DAY = FIRST_DAY - 1;
    private static final int BUYER = 1;
    private static final int SELLER = 2;

    private final ClearingRig rig = ClearingRig.listed().fund(2, 20_000);

    @Test
    void aLotBecomesALotOfEachMonthAndNoValueIsLost() {
        list(quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, new QuarterTerms(1, 2, 3)));
        rig.trade(BUYER, SELLER, QUARTER, 250, 2);
        rig.clearing.setMark(1, 2_400_000, 0);
        rig.clearing.setMark(3, 2_660_000, 0);
        rig.clearing.setMark(QUARTER, 2_520_000, 0);
        long equity = rig.clearing.equityMicros(BUYER, Currency.USD);
        long cash = rig.clearing.balanceMicros(BUYER, Currency.USD);
        settleMonthsAndExpire();
        assertThat(rig.instruments.prices().settlementMicros(QUARTER)).isEqualTo(2_520_000);
        assertThat(rig.clearing.balanceMicros(BUYER, Currency.USD) - cash).isEqualTo(87_600_000);
        assertThat(rig.clearing.equityMicros(BUYER, Currency.USD)).isEqualTo(equity);
        assertThat(rig.clearing.positionLots(BUYER, QUARTER)).isZero();
        for (int month = 1; month <= 3; month++) {
            assertThat(rig.clearing.positionLots(BUYER, month)).isEqualTo(2);
            assertThat(rig.clearing.positionLots(SELLER, month)).isEqualTo(-2);
            assertThat(rig.clearing.openValueMicros(BUYER, month)).isEqualTo(2 * 730 * 2_520_000L);
        }
        rig.clearing.audit();
        rig.copy().clearing.audit();
    }

    /** Scan ranges of 900 a lot of the quarter and 300 a lot of a month; a calendar spread of two months costs 40. */
    @Test
    void itsMarginIsItsOwnUntilItIsMonths() {
        list(quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, new QuarterTerms(1, 2, 3)));
        rig.trade(BUYER, SELLER, QUARTER, 250, 2);
        assertThat(rig.clearing.requirementMicros(BUYER, Currency.USD)).isEqualTo(2 * 900 * USD);
        settleMonthsAndExpire();
        assertThat(rig.clearing.requirementMicros(BUYER, Currency.USD)).isEqualTo(3 * 2 * 300 * USD);
    }

    @Test
    void itsMonthsFollowEachOtherAndMakeItUp() {
        QuarterTerms months = new QuarterTerms(1, 2, 3);
        assertThat(check(quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, months))).isEqualTo(RejectReason.NONE);
        assertThat(check(quarter(FIRST_DAY, 2_190, FIRST_DAY, months))).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(check(quarter(FIRST_DAY, 730, LAST_TRADING_DAY, months))).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(check(quarter(FIRST_DAY + 1, 2_190, LAST_TRADING_DAY, months)))
                .isEqualTo(RejectReason.INVALID_PARAMETER);
        for (QuarterTerms other : new QuarterTerms[] {
            new QuarterTerms(1, 3, 2), new QuarterTerms(1, 2, 2), new QuarterTerms(4, 5, 3), new QuarterTerms(1, 2, 6)
        }) {
            assertThat(check(quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, other)))
                    .as("%s", other)
                    .isEqualTo(RejectReason.INVALID_PARAMETER);
        }
        assertThat(check(quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, new QuarterTerms(1, 2, 9))))
                .isEqualTo(RejectReason.UNKNOWN_INSTRUMENT);
    }

    @Test
    void aSnapshotHasItsMonths() {
        InstrumentSpec quarter = quarter(FIRST_DAY, 2_190, LAST_TRADING_DAY, new QuarterTerms(1, 2, 3));
        SnapshotTape tape = new SnapshotTape();
        InstrumentRow.write(tape, quarter);
        assertThat(InstrumentRow.read(tape.rewind(), QUARTER)).isEqualTo(quarter);
    }

    private void settleMonthsAndExpire() {
        rig.closeOn(LAST_TRADING_DAY);
        for (int month = 1; month <= 3; month++) {
            rig.daily.settle(month, LAST_TRADING_DAY, Long.MIN_VALUE, Long.MAX_VALUE, 0);
        }
        assertThat(rig.expiry.check(QUARTER, LAST_TRADING_DAY)).isEqualTo(RejectReason.NONE);
        rig.expiry.expire(QUARTER, LAST_TRADING_DAY);
    }

    private RejectReason check(InstrumentSpec quarter) {
        return rig.instruments.checkList(quarter);
    }

    private void list(InstrumentSpec quarter) {
        ClearingRig.accept(check(quarter));
        rig.instruments.list(quarter);
        ClearingRig.accept(rig.clearing.setRiskArray(QUARTER, 1, ScenarioArray.ofFuture(900 * USD)));
        assertThat(rig.risk.checkExposure(BUYER, QUARTER, Side.BUY, 250, 2)).isEqualTo(RejectReason.NONE);
    }

    private static InstrumentSpec quarter(int firstDay, int units, int lastTradingDay, QuarterTerms terms) {
        return new InstrumentSpec(
                QUARTER,
                "H100-Q1.27",
                1,
                firstDay,
                FIRST_DAY + 92,
                lastTradingDay,
                units,
                2_500_000,
                null,
                terms,
                null);
    }
}
