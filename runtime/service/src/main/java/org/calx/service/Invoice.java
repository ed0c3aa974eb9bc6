package org.calx.service;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.ApiException;
import org.calx.service.method.Field;

/** The data of a month's tax invoice. The invoice itself is issued from it, in the tax authority's or the operator's system. */
public record Invoice(
        @Field("The same for each request of this account, month and currency.")
        String reference,

        @Field("The tax month, on the clock of the venue's tax zone.")
        String month,

        @Field("Whether the month is over; until then its amounts grow.")
        boolean complete,

        @Field("Who issues it.") Party seller,
        @Field("As the request gave it.") Party buyer,
        @Field("Of all amounts.") String currency,
        @Field("The VAT rate, as a fraction.") BigDecimal rate,
        @Field("One for each kind of charge.") List<Line> lines,
        @Field("Total without VAT.") BigDecimal net,
        @Field("Total VAT.") BigDecimal tax,
        @Field("Total that was paid.") BigDecimal gross) {

    /** For the reference pages. */
    public static final Request EXAMPLE_REQUEST = new Request("2027-01", Party.named("Buyer Ltd"));

    /** A seller or a buyer. */
    public record Party(
            @Field("The registered name.") String name,

            @Field("The tax number, such as a unified social credit code.")
            Optional<String> taxId,

            @Field("The registered address.") Optional<String> address,
            @Field("A telephone number.") Optional<String> phone,
            @Field("The name of its bank.") Optional<String> bank,
            @Field("Its account at that bank.") Optional<String> bankAccount) {
        static Party named(String name) {
            return new Party(
                    name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** One kind of charge. */
    public record Line(
            @Field("What was charged for.") String item,
            @Field("How much of it.") Optional<BigDecimal> quantity,
            @Field("The unit of the quantity.") Optional<String> unit,
            @Field("The mean price of a unit, without VAT.") Optional<BigDecimal> unitPrice,
            @Field("Without VAT.") BigDecimal net,
            @Field("The VAT.") BigDecimal tax,
            @Field("With VAT.") BigDecimal gross) {}

    /** Asks for an invoice's data. */
    public record Request(
            @Field("A month such as 2027-01.") String month,

            @Field("To whom the invoice is made out. It is not stored.")
            Party buyer) {
        /** The month. @throws ApiException if it is none */
        public YearMonth yearMonth() {
            if (!month.matches("\\d{4}-(0[1-9]|1[0-2])")) {
                throw ApiException.invalid("month", "must be a month such as 2027-01");
            }
            return YearMonth.parse(month);
        }
    }

    /** For the reference pages: 106 with 6 % of VAT. */
    public static Invoice example(String kind, String item) {
        BigDecimal net = new BigDecimal("100.00");
        BigDecimal tax = new BigDecimal("6.00");
        return new Invoice(
                kind + "-2027-01-CNY-12",
                "2027-01",
                true,
                Party.named("Calx"),
                EXAMPLE_REQUEST.buyer(),
                "CNY",
                new BigDecimal("0.06"),
                List.of(new Line(item, Optional.empty(), Optional.empty(), Optional.empty(), net, tax, net.add(tax))),
                net,
                tax,
                net.add(tax));
    }
}
