package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import org.calx.service.method.Field;

/** What a customer says where bills leave a doubt. Each answer applies to all bills and models. */
public record BillAnswers(
        @Field(
                value =
                        "The use to carry forward: the `mean` of the billed days of three months, the `latest` week, or the mean of whole `months`.",
                max = 10)
        Optional<String> period,

        @Field(value = "The currency of the bills that state none.", min = 3, max = 3)
        Optional<String> currency,

        @Field(value = "The `regular` price, or the one `paid` after credits, refunds and corrections.", max = 10)
        Optional<String> price,

        @Field(value = "For reservations and savings plans: `continues`, `ended`, or their last month.", max = 10)
        Optional<String> commitment) {
    public static final BillAnswers NONE =
            new BillAnswers(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * Returns these answers.
     *
     * @throws IllegalArgumentException if one is not among its choices
     */
    public BillAnswers checked() {
        require(period, "mean|latest|months", "period must be mean, latest or months");
        require(price, "regular|paid", "price must be regular or paid");
        require(
                commitment,
                "continues|ended|\\d{4}-(0[1-9]|1[0-2])",
                "commitment must be continues, ended or a last month such as 2027-06");
        return this;
    }

    private static void require(Optional<String> answer, String form, String rule) {
        if (answer.isPresent() && !answer.get().matches(form)) {
            throw new IllegalArgumentException(rule + ", not '" + answer.get() + "'");
        }
    }

    /** A use's cost at the chosen price. */
    BigDecimal cost(BillExport.ExportedUse use) {
        return use.regular().cost().add(price.equals(Optional.of("paid")) ? use.oneOff() : BigDecimal.ZERO);
    }

    /** The last day on which a committed use keeps its price. */
    LocalDate lastCommittedDay(BillExport.ExportedUse use) {
        return commitment
                .map(answer -> switch (answer) {
                    case "continues" -> LocalDate.MAX;
                    case "ended" -> LocalDate.MIN;
                    default -> YearMonth.parse(answer).atEndOfMonth();
                })
                .or(use::committedUntil)
                .orElse(LocalDate.MAX);
    }
}
