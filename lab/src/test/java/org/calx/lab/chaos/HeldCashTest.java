package org.calx.lab.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.lab.chaos.HeldCash.Move;
import org.calx.lab.chaos.HeldCash.Stored;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.junit.jupiter.api.Test;

class HeldCashTest {
    private static final int SERVICE = 72;
    private static final int HELD = -11;
    private static final Move HOLD = new Move(1, 0, 9_000_000);
    private static final Move RENT = new Move(1, 2, 3_000_000);
    private static final Move RELEASE = new Move(1, 1, 1_000_000);
    private static final Move COMMISSION = new Move(1, -3, 500_000);

    private final HeldCash ledger = new HeldCash();
    private long sequence;

    @Test
    void aStoreThatAgreesUpToItsCursorHasNoDifferences() {
        post(SERVICE, HOLD, RENT, COMMISSION, RELEASE);
        post(SERVICE + 1, HOLD);
        Stored stored = new Stored(sequence, List.of(RELEASE, COMMISSION, RENT, HOLD));
        post(SERVICE, RENT);

        assertThat(ledger.differences(SERVICE, stored)).isEmpty();
        assertThat(ledger.paidMicros(SERVICE, 1)).isEqualTo(6_500_000);
        assertThat(ledger.heldMicros(SERVICE, 1)).isEqualTo(1_500_000);
    }

    @Test
    void aPaymentThatWasMadeTwiceOrNeverIsFound() {
        post(SERVICE, HOLD, RENT, RENT);

        assertThat(ledger.differences(SERVICE, new Stored(sequence, List.of(HOLD, RENT, RELEASE))))
                .satisfiesExactly(
                        twice -> assertThat(twice).contains("from account 1 to 2", "1 time(s) more"),
                        never -> assertThat(never).contains("from account 1 to 1", "1 time(s) less"));
    }

    private void post(int senderId, Move... moves) {
        for (Move move : moves) {
            boolean isHold = move.payeeId() == 0;
            boolean isPayment = !isHold && move.payeeId() != move.payerId();
            ledger.onEvent(
                    ++sequence,
                    0,
                    false,
                    new ExchangeEvent.HoldChanged(move.payerId(), senderId, Currency.USD, 0, 0, 0));
            ledger.onEvent(
                    ++sequence,
                    0,
                    true,
                    new ExchangeEvent.Posted(
                            sequence,
                            isPayment ? JournalKind.HOLD_PAYMENT : JournalKind.HOLD,
                            isHold ? move.payerId() : HELD,
                            isHold ? HELD : move.payeeId(),
                            Currency.USD,
                            move.micros(),
                            0,
                            0));
        }
    }
}
