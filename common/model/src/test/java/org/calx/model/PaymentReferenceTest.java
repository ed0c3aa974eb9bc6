package org.calx.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaymentReferenceTest {

    /** The example of ISO 11649. */
    @Test
    void checkDigitsAreThoseOfTheStandard() {
        assertThat(PaymentReference.withCheckDigits("539007547034")).isEqualTo("RF18539007547034");
    }

    @ParameterizedTest
    @CsvSource({
        "RF46CALX00001, 1",
        "'Invoice 7, rf46 calx 0000 1 thank you', 1",
        "RF46-CALX-00001/RF46CALX00001, 1",
        "RF46CALX00001 2026 margin, 1",
        "RF46 CALX 0000 11, 0",
        "RF45CALX00001, 0",
        "RF46CALX00010, 0",
        "RF46CALX000011, 0",
        "RF46CALX00001 RF19CALX00002, 0",
        "RF65CALXW000000017, 0",
        "'', 0"
    })
    void anAccountIsFoundByItsReferenceAlone(String text, int accountId) {
        assertThat(PaymentReference.accountIn(text).orElse(0)).isEqualTo(accountId);
    }

    @Test
    void referencesAreFoundAgain() {
        for (int id = 1; id <= 65_536; id += 977) {
            assertThat(PaymentReference.accountIn(PaymentReference.ofDeposit(id)))
                    .hasValue(id);
            assertThat(PaymentReference.withdrawalIn("to " + PaymentReference.ofWithdrawal(id)))
                    .hasValue(id);
        }
        assertThat(PaymentReference.withdrawalIn("RF65CALXW000000017")).hasValue(17);
    }

    @Test
    void findsAnAccountWithMoreThanFiveDigits() {
        assertThat(PaymentReference.accountIn("ref " + PaymentReference.ofDeposit(123_456) + " 7"))
                .hasValue(123_456);
    }
}
