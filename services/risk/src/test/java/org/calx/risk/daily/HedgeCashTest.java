package org.calx.risk.daily;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Random;
import org.calx.model.Currency;
import org.calx.report.Seeds;
import org.calx.service.method.Caller;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Account 2 starts without money, and account 1 takes the other side. 100 lots are worth 200,000. */
class HedgeCashTest {
    private static final int HEDGER = 2;

    @TempDir
    Path folder;

    private RiskVenue venue;

    private void open(String payers, int stressBps) throws IOException {
        venue = new RiskVenue(folder, "concentration.min-lots = 150, fund.payers = " + payers, 10_000_000);
        venue.done(venue.operator.openAccount(HEDGER, "hedger"));
        venue.stress(stressBps);
    }

    @AfterEach
    void close() {
        venue.close();
    }

    private JsonNode cash(String side, long lots) {
        return ask("{'instrument_name': 'H100-30JUN27', 'direction': '%s', 'amount': %d}".formatted(side, lots));
    }

    private JsonNode ask(String orders) {
        venue.settleDown();
        return venue.call(Caller.account(HEDGER, "key"), "get_hedge_cash", "{'orders': [" + orders + "]}");
    }

    /** Either side can lose 60,000. Margin is then at most 35 % of 140,000 for the buyer, and of 260,000 for the seller. */
    @Test
    void anEmptyAccountGetsBothFiguresWithoutAQuote() throws IOException {
        open("members", 3_500);

        assertThat(cash("buy", 100).path("cash_now").decimalValue()).isEqualByComparingTo("70000");
        assertThat(cash("buy", 100).path("cash_after_move").decimalValue()).isEqualByComparingTo("109000");
        assertThat(cash("sell", 100).path("cash_after_move").decimalValue()).isEqualByComparingTo("151000");

        venue.deposit(HEDGER, new BigDecimal(109_000));
        venue.trade(HEDGER, 1, 100);
        assertThat(cash("buy", 10).path("deposit_now").decimalValue()).isZero();
        assertThat(cash("buy", 10).path("deposit_after_move").decimalValue())
                .as("the first hedge's reserve is not free")
                .isEqualByComparingTo("10900");
    }

    /** The mark is 2.00, so the page's limit is two ticks away. */
    @ParameterizedTest
    @CsvSource({"buy, 2.02", "sell, 1.98"})
    void theComparisonStatesTheNetCashOfThePagesOrder(String side, String limit) throws IOException {
        open("members", 3_500);
        venue.done(venue.operator.setGuarantee(HEDGER, 1, Currency.USD, 50_000 * Currency.MICROS));
        String order = "{'instrument_name': 'H100-30JUN27', 'direction': '%s', 'amount': 100, 'price': %s}"
                .formatted(side, limit);
        String need = "{'product': 'H100', 'direction': '%s', 'amount': 100, 'first_month': '2027-06', 'months': 1}";
        JsonNode alone = ask(order);
        Caller hedger = Caller.account(HEDGER, "key");

        JsonNode net = venue.call(hedger, "get_hedge_cash", "{'net': true, 'orders': [" + order + "]}");
        JsonNode compared =
                venue.call(hedger, "compare_hedges", need.formatted(side)).at("/ways/0");

        assertThat(net.get("cash_now")).isEqualTo(compared.get("cash_now"));
        assertThat(net.get("cash_after_move")).isEqualTo(compared.get("cash_at_worst"));
        assertThat(net.get("cash_now").decimalValue())
                .isLessThan(alone.get("cash_now").decimalValue());
    }

    /** The swings grow, which lets the daily run raise margin step by step, and end with jumps between both extremes. */
    @ParameterizedTest
    @CsvSource({"members, 3500, buy, 100", "members, 3500, sell, 400", "all, 0, buy, 400", "all, 0, sell, 100"})
    void aHedgerWhoPaidTheFigureIsNeverCalled(String payers, int stressBps, String side, long lots) throws IOException {
        long seed = Seeds.get();
        Random random = new Random(seed);
        open(payers, stressBps);
        venue.deposit(HEDGER, cash(side, lots).path("cash_after_move").decimalValue());
        boolean buys = "buy".equals(side);
        venue.trade(buys ? HEDGER : 1, buys ? 1 : HEDGER, lots);

        for (int day = 1; day <= 24; day++) {
            long swingCents = Math.min(60, Math.round(6 * Math.pow(1.14, day)) + random.nextInt(2));
            long cents = 200 + (day % 2 == 0 ? swingCents : -swingCents);
            venue.moveTo(cents);
            assertThat(venue.mirror
                            .listings()
                            .byId(RiskVenue.NEAR)
                            .orElseThrow()
                            .valuationMicros())
                    .isEqualTo(cents * 10_000);
            assertThat(venue.account(HEDGER).coverMicros(Currency.USD))
                    .as("seed %d, day %d", seed, day)
                    .isGreaterThanOrEqualTo(venue.account(HEDGER).requirementMicros(Currency.USD));
        }
        assertThat(venue.wasCalled(HEDGER)).as("seed %d", seed).isFalse();
    }

    /** The loss of 60,000, and 18 % of 140,000 or of 260,000. The swings take the scan range to the stress. */
    @ParameterizedTest
    @CsvSource({"buy, 85200", "sell, 106800"})
    void aGuaranteeLowersTheDepositAndOutlastsARiseOfTheScanRange(String side, BigDecimal deposit) throws IOException {
        open("members", 3_500);
        venue.done(venue.operator.setGuarantee(HEDGER, 1, Currency.USD, 50_000 * Currency.MICROS));
        assertThat(cash(side, 100).path("deposit_after_move").decimalValue()).isEqualByComparingTo(deposit);
        venue.deposit(HEDGER, deposit);
        boolean buys = "buy".equals(side);
        venue.trade(buys ? HEDGER : 1, buys ? 1 : HEDGER, 100);

        for (int cents : new int[] {200, 260, 260, 260, 200, 140, 140, 200}) {
            venue.moveTo(cents);
        }

        assertThat(venue.margin(1)).as("35 % of 200,000").isEqualByComparingTo("70000");
        assertThat(venue.margin(HEDGER)).isEqualByComparingTo("36000");
        assertThat(venue.wasCalled(HEDGER)).isFalse();
    }

    @Test
    void badOrdersAreRejectedWithTheirCause() throws IOException {
        open("members", 3_500);
        String order = "{'instrument_name': '%s', 'direction': 'buy', 'amount': %s, 'price': %s}";

        assertThatThrownBy(() -> ask("")).hasMessageContaining("1 to 100");
        assertThatThrownBy(() -> ask(order.formatted("H100", 1, 2))).hasMessageContaining("H100 is not listed");
        assertThatThrownBy(() -> ask(order.formatted("H100-30JUN27", 1, -2))).hasMessageContaining("from 0 to");
        assertThatThrownBy(() -> ask(order.formatted("H100-30JUN27", 25_000, 999_999)))
                .hasMessageContaining("too large");
    }
}
