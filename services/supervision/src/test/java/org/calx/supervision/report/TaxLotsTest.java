package org.calx.supervision.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.function.BiFunction;
import org.calx.model.Currency;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaxLotsTest {
    @ParameterizedTest
    @CsvSource({"FIFO, 2555", "LIFO, 1825", "AVERAGE, 2190"})
    void theMethodMovesGainsBetweenYearsButNotTheirSum(TaxLots.Method method, BigDecimal first) {
        TaxLots lots = new TaxLots(method, "H100", 730, Currency.USD);
        BiFunction<Integer, String, BigDecimal> trade =
                (count, price) -> lots.trade(LocalDate.EPOCH, count, new BigDecimal(price)).stream()
                        .map(TaxLots.Disposal::gain)
                        .reduce(BigDecimal.ZERO, BigDecimal::add);
        trade.apply(10, "2.50");
        trade.apply(10, "2.70");
        assertThat(trade.apply(-15, "2.80")).isEqualByComparingTo(first);
        assertThat(trade.apply(-8, "2.80").add(first)).isEqualByComparingTo("2920");
        assertThat(trade.apply(3, "2.70")).isEqualByComparingTo("219");
    }
}
