package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.calx.finance.api.Investing.PoolTerms;
import org.calx.finance.api.Investing.Tranche;
import org.calx.finance.pool.Waterfall;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's example, which is worked by hand. */
class PoolExampleTest {
    private static final Path PAGE = Path.of("../../docs/finance/pools.md");
    private static final long MICROS = 1_000_000;
    private static final PoolTerms TERMS = new PoolTerms(
            List.of(
                    new Tranche(new BigDecimal("0.7"), new BigDecimal("0.06")),
                    new Tranche(new BigDecimal("0.3"), new BigDecimal("0.12"))),
            new BigDecimal("0.01"),
            new BigDecimal("0.05"),
            new BigDecimal("0.2"));

    @ParameterizedTest
    @ValueSource(strings = {"pro_rata", "sequential", "enforced"})
    void theFirstMonthIsPaidAsTheTableSays(String regime) throws IOException {
        String row = Files.readAllLines(PAGE).stream()
                .filter(line -> line.matches("\\| `" + regime + "` \\|[\\d, |]+"))
                .findFirst()
                .orElseThrow();
        long[] cells = Arrays.stream(row.split("\\|"))
                .skip(2)
                .mapToLong(cell -> Long.parseLong(cell.replaceAll("\\D", "")) * MICROS)
                .toArray();
        long losses = cells[0];
        Waterfall pool = Waterfall.of(TERMS, 1_200_000 * MICROS);

        Waterfall.Payout paid = pool.pay(113_000 * MICROS, 1_100_000 * MICROS - losses, losses);

        assertThat(pool.regime.name()).isEqualToIgnoringCase(regime);
        assertThat(cells)
                .containsExactly(
                        losses,
                        paid.fee(),
                        paid.interest()[0],
                        paid.interest()[1],
                        paid.principal()[0],
                        paid.principal()[1],
                        paid.residual());
    }
}
