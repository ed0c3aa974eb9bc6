package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.clearing.ClearingVenue.B200;
import static org.calx.acceptance.clearing.ClearingVenue.CALL;
import static org.calx.acceptance.clearing.ClearingVenue.DAY;
import static org.calx.acceptance.clearing.ClearingVenue.DEC;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.junit.jupiter.api.Test;

/** December 2026 has 23 weekdays, the last on Thursday the 31st. */
class FinalSettlementTest {
    private static final int LAST = DAY + 30;

    private ClearingVenue venue = new ClearingVenue();

    private void closeLastDay() {
        venue.settle();
        venue.open(LAST);
        venue.settle();
    }

    private void fixWeekdays(int firstDay, int lastDay) {
        for (int day = firstDay; day <= lastDay; day++) {
            if (LocalDate.ofEpochDay(day).getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0) {
                venue.done(venue.client.publishFixing(new Fixing(1, day, 2_400_000, 5, FixingStatus.FINAL)));
            }
        }
    }

    private RejectReason expire(int instrument) {
        return venue.reason(venue.client.expireInstrument(instrument, venue.day));
    }

    private RejectReason approve(int instrument, int fixings) {
        return venue.reason(venue.client.approveFinalSettlement(instrument, fixings));
    }

    @Test
    void aMonthAndItsOptionsWaitForTheLastFinalFixing() {
        closeLastDay();
        fixWeekdays(DAY, LAST - 1);
        assertThat(expire(DEC)).isEqualTo(RejectReason.FIXING_MISSING);
        assertThat(expire(CALL)).isEqualTo(RejectReason.NOT_SETTLED);
        venue.done(venue.client.publishFixing(new Fixing(1, LAST, 2_400_000, 5, FixingStatus.PRELIMINARY)));
        assertThat(expire(DEC)).isEqualTo(RejectReason.NOT_SETTLED);

        fixWeekdays(LAST, LAST);

        assertThat(expire(DEC)).isEqualTo(RejectReason.NONE);
        assertThat(expire(CALL)).isEqualTo(RejectReason.NONE);
        assertThat(venue.instrument(DEC).finalFixings()).isEqualTo(23);
    }

    @Test
    void tooFewFixingsNeedTwoOperators() {
        closeLastDay();
        fixWeekdays(LAST, LAST);
        venue.done(venue.client.registerSender(2, SenderRole.OPERATOR, 0));
        ExchangeClient second = new SequencedClient(2, 1, venue.exchange, venue.exchange.feed(venue.exchange.events()));
        assertThat(expire(DEC)).isEqualTo(RejectReason.FIXINGS_INCOMPLETE);

        assertThat(venue.done(venue.client.approveFinalSettlement(DEC, 1)))
                .as("a proposal")
                .isNegative();
        assertThat(expire(DEC)).isEqualTo(RejectReason.FIXINGS_INCOMPLETE);
        venue.exchange.restart();
        CompletableFuture<CommandOutcome> approved = second.approveFinalSettlement(DEC, 1);
        while (!approved.isDone()) {
            second.poll();
        }
        venue.exchange.restart();

        assertThat(venue.image().listings().instrument(DEC).isFinalSettlementApproved())
                .isTrue();
        assertThat(expire(DEC)).isEqualTo(RejectReason.NONE);
        assertThat(venue.instrument(DEC).settlementMicros()).isEqualTo(2_400_000);
    }

    @Test
    void anApprovalNamesWhatThereIsOnceTradingEnds() {
        fixWeekdays(DAY, DAY);
        assertThat(approve(DEC, 1)).isEqualTo(RejectReason.WRONG_BUSINESS_DATE);
        closeLastDay();

        assertThat(approve(99, 1)).isEqualTo(RejectReason.UNKNOWN_INSTRUMENT);
        assertThat(approve(CALL, 1)).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(approve(DEC, 2)).isEqualTo(RejectReason.INVALID_PARAMETER);
        assertThat(approve(B200, 0)).isEqualTo(RejectReason.FIXING_MISSING);
        assertThat(approve(DEC, 1)).isEqualTo(RejectReason.NONE);
        assertThat(expire(DEC)).as("without the last fixing").isEqualTo(RejectReason.NONE);
        assertThat(approve(DEC, 1)).isEqualTo(RejectReason.INSTRUMENT_EXPIRED);
    }

    @Test
    void anEarlierProtocolVersionKeepsItsRule() {
        venue = new ClearingVenue(ProtocolVersion.MEMBERS_AND_DELIVERY, 0, 0);
        fixWeekdays(DAY, DAY);
        closeLastDay();

        assertThat(expire(DEC)).isEqualTo(RejectReason.NONE);
    }
}
