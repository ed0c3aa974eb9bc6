package org.calx.margin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.calx.model.Side;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;

/** Orders of a quote group count for no more than the group may trade, and for any one trade of theirs that is enough. */
class QuoteCapTest {
    private static final int BOOKS = 2_000;

    private final Random random = Seeds.random();

    /** The example of {@code docs/reference/margin.md}, in whole units: 200 series with 5 lots on each side, a limit of 50 lots. */
    @Test
    void twoHundredSeriesNeedMarginForTheLimit() {
        long[] losses = ScenarioArray.ofFuture(219);
        List<MonthExposure> inFull = new ArrayList<>();
        List<MonthExposure> capped = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            List<OpenOrder> orders = List.of(new OpenOrder(Side.BUY, 5, -6), new OpenOrder(Side.SELL, 5, -6));
            inFull.add(new MonthExposure(0, losses, orders));
            capped.add(month(0, losses, orders, 50));
        }
        assertThat(PortfolioMargin.scanningLossMicros(inFull)).isEqualTo(213_000);
        assertThat(PortfolioMargin.scanningLossMicros(capped)).isEqualTo(50 * 213);
    }

    /**
     * After any trade of one order or of two, the account has what it requires without the group's others: these are gone before the next
     * trade if it has not got what it requires with them.
     */
    @Test
    void whatIsRequiredCoversEveryTrade() {
        int tight = 0;
        int lessThanInFull = 0;
        for (int i = 0; i < BOOKS; i++) {
            List<MonthExposure> months = new ArrayList<>();
            long limit = 1 + random.nextInt(6);
            for (int m = 0; m < 1 + random.nextInt(3); m++) {
                months.add(month(random.nextInt(9) - 4, losses(), orders(), limit));
            }
            long required = PortfolioMargin.scanningLossMicros(months);
            long worst = worstTrade(months);
            assertThat(required).as("%s", months).isGreaterThanOrEqualTo(worst);
            tight += required == worst ? 1 : 0;
            lessThanInFull += required < PortfolioMargin.scanningLossMicros(withoutGroups(months)) ? 1 : 0;
        }
        assertThat(tight).isGreaterThan(BOOKS / 20);
        assertThat(lessThanInFull).isGreaterThan(BOOKS / 10);
    }

    private static long worstTrade(List<MonthExposure> months) {
        long[] held = months.stream().mapToLong(MonthExposure::positionLots).toArray();
        long worst = required(months, held);
        for (int one = 0; one < months.size(); one++) {
            for (OpenOrder first : months.get(one).orders()) {
                for (int other = one; other < months.size(); other++) {
                    for (OpenOrder second : months.get(other).orders()) {
                        long lots = first == second ? first.lots() : Math.min(first.lots(), second.lots());
                        long lost = lots * first.lossAtOnceMicros();
                        long[] after = held.clone();
                        after[one] += first.side().sign() * lots;
                        if (first != second) {
                            lost += lots * second.lossAtOnceMicros();
                            after[other] += second.side().sign() * lots;
                        }
                        worst = Math.max(worst, lost + required(months, after));
                    }
                }
            }
        }
        return worst;
    }

    private static long required(List<MonthExposure> months, long[] lots) {
        List<MonthExposure> held = new ArrayList<>();
        for (int m = 0; m < lots.length; m++) {
            held.add(new MonthExposure(lots[m], months.get(m).lossMicrosPerLot(), List.of()));
        }
        return PortfolioMargin.scanningLossMicros(held);
    }

    private static List<MonthExposure> withoutGroups(List<MonthExposure> months) {
        return months.stream()
                .map(month -> new MonthExposure(month.positionLots(), month.lossMicrosPerLot(), month.orders()))
                .toList();
    }

    private static MonthExposure month(long lots, long[] losses, List<OpenOrder> orders, long limit) {
        List<QuotedOrder> quotes = orders.stream()
                .map(order -> QuotedOrder.of(1, limit, order, losses, null))
                .toList();
        return new MonthExposure(0, lots, losses, orders, null, false, List.of(), List.of(), quotes);
    }

    private long[] losses() {
        long[] losses = new long[ScenarioArray.SCENARIOS];
        Arrays.setAll(losses, s -> random.nextInt(201) - 100);
        return losses;
    }

    private List<OpenOrder> orders() {
        List<OpenOrder> orders = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            orders.add(new OpenOrder(Side.of(random.nextInt(2)), 1 + random.nextInt(4), random.nextInt(60) - 20));
        }
        return orders;
    }
}
