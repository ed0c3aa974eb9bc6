package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.calx.model.Currency;
import org.junit.jupiter.api.Test;

class VatTest {
    private final Vat vat = new Vat(new BigDecimal("0.06"), ZoneId.of("Asia/Shanghai"), Invoice.Party.named("Calx"));

    @Test
    void takesTheTaxOutOfWhatWasPaid() {
        Invoice invoice = january("2027-01-20T00:00:00Z");
        assertThat(invoice.gross()).isEqualByComparingTo("160");
        assertThat(invoice.net()).as("160 / 1.06").isEqualByComparingTo("150.94");
        assertThat(invoice.tax()).isEqualByComparingTo("9.06");
        assertThat(vat.taxMicros(-106_000_000)).isEqualTo(-6_000_000);
    }

    @Test
    void aMonthEndsOnTheClockOfTheTaxZone() {
        assertThat(january("2027-01-31T15:59:59Z").complete()).isFalse();
        assertThat(january("2027-01-31T16:00:00Z").complete()).isTrue();
    }

    private Invoice january(String now) {
        Vat.Charged rent = new Vat.Charged("rent", Optional.empty(), Optional.empty(), 160_000_000);
        return vat.invoice("compute", 1, Invoice.EXAMPLE_REQUEST, Currency.CNY, List.of(rent), Instant.parse(now));
    }
}
