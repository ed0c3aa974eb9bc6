package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.service.method.Field;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/** The venue's sales to consumers in other EU states, which may have its own VAT only up to a yearly limit. */
public record DistanceSales(
        @Field("The calendar year.") int year,
        @Field("The consumers' state.") String country,
        @Field("Of the amount.") String currency,
        @Field("Without VAT.") BigDecimal net) {
    static final DistanceSales EXAMPLE = new DistanceSales(2027, "FR", "EUR", BigDecimal.TEN);

    /** Asks for the latest years. */
    public record SalesYears(
            @Field(value = "How many, back from that of the latest charge.", min = 1, max = 10, byDefault = "2")
            int years) {}

    private record Charges(int accountId, YearMonth month, String currency, TaxTerms terms, long netMicros) {}

    /** Sums the booked charges, each by its buyer's details at the end of its month. */
    static List<DistanceSales> of(Transaction sql, SalesYears query) {
        Map<String, DistanceSales> sums = new TreeMap<>();
        for (Charges charges : charges(sql, query.years())) {
            TaxStatus seller = charges.terms.seller();
            if (charges.terms.category() != TaxTerms.Category.STANDARD || !seller.inEu()) {
                continue;
            }
            long endS = charges.month
                    .plusMonths(1)
                    .atDay(1)
                    .atStartOfDay(ZoneOffset.UTC)
                    .toEpochSecond();
            TaxStatus buyer = !charges.terms.buyer().equals(TaxStatus.UNKNOWN)
                    ? charges.terms.buyer()
                    : new BillingRegister(sql)
                            .at(charges.accountId, endS)
                            .map(BillingDetails::status)
                            .orElse(seller);
            if (buyer.inEu() && !buyer.country().equals(seller.country())) {
                DistanceSales sales = new DistanceSales(
                        charges.month.getYear(),
                        buyer.country(),
                        charges.currency,
                        new Money(charges.netMicros).decimal());
                sums.merge(sales.year + sales.country + sales.currency, sales, DistanceSales::plus);
            }
        }
        return List.copyOf(sums.values());
    }

    private static List<Charges> charges(Transaction sql, int years) {
        int lastYear = sql.first(
                        "SELECT month FROM calx_tax_line ORDER BY month DESC LIMIT 1",
                        row -> YearMonth.parse(row.getString(1)).getYear())
                .orElse(0);
        return sql.query(
                """
                SELECT account, month, currency, terms, SUM(micros - tax_micros) FROM calx_tax_line
                WHERE month >= ? AND posting IN ('SALE', 'FEE', 'COMMISSION') GROUP BY 1, 2, 3, 4""",
                row -> new Charges(
                        row.getInt(1),
                        YearMonth.parse(row.getString(2)),
                        row.getString(3),
                        TaxTerms.decode(row.getString(4)),
                        row.getLong(5)),
                YearMonth.of(lastYear - years + 1, 1).toString());
    }

    private DistanceSales plus(DistanceSales other) {
        return new DistanceSales(year, country, currency, net.add(other.net));
    }
}
