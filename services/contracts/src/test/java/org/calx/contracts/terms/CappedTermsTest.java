package org.calx.contracts.terms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.calx.contracts.wasm.WasmEngine;
import org.calx.model.Currency;
import org.calx.model.PayoffRun;
import org.calx.model.PayoffTerms;
import org.calx.model.internal.CappedTerms;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CappedTermsTest {
    /** The band of 2.50 is from 2.00 to 3.00, and a lot has 730 hours. */
    @ParameterizedTest
    @CsvSource({"1000000, 0", "2500000, 365", "2900000, 657", "9000000, 730"})
    void aMonthPaysItsMeanWithinTheBand(long meanMicros, long payout) {
        PayoffTerms terms = CappedTerms.of(2_500_000, 730);
        long[] fixings = LongStream.rangeClosed(-15, 15)
                .map(day -> meanMicros + day * 50_000)
                .toArray();
        PayoffRun run = new WasmEngine().run(CappedTerms.code(), terms, fixings, new long[0]);
        assertThat(terms.payoutMicros(run)).isEqualTo(payout * Currency.MICROS);
    }
}
