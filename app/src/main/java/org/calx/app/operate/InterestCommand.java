package org.calx.app.operate;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.ClearingBounds;
import org.calx.model.Currency;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.InterestView;
import org.calx.view.VenueMirror;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate interest}: what accounts' cash bears. */
@Command(name = "interest", description = "List interest on accounts' cash, set the rate, or book interest manually.")
final class InterestCommand implements Callable<Integer> {
    /** Of a percent. */
    private static final int DIGITS = 4;

    @ArgGroup(exclusive = true)
    private VenueOptions given;

    @Mixin
    private CurrencyOption currency;

    /** One of the two. */
    private static final class Order {
        @Option(
                names = "--rate",
                paramLabel = "PERCENT",
                description =
                        "Annual rate on a 360-day year, from -100 to 100. At a negative rate, accounts pay interest.")
        private BigDecimal percent;

        @ArgGroup(exclusive = false)
        private Payment payment;
    }

    /** Both. */
    private static final class Payment {
        @Option(
                names = "--pay",
                required = true,
                paramLabel = "DATE",
                description = "Book interest for this business date, which must be settled.")
        private LocalDate date;

        @Option(names = "--until", required = true, paramLabel = "DATE", description = "The next business date.")
        private LocalDate until;
    }

    @ArgGroup(exclusive = true)
    private Order order;

    @Override
    public Integer call() {
        Integer millionths = order == null || order.percent == null ? null : millionths(order.percent);
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator())) {
            OperatorClient operator = connection.operator();
            if (millionths != null) {
                operator.send("interest", operator.client().setInterestRate(currency.value, millionths));
                new OrderOutput("rates set", false).print(operator, operator.finish());
            } else if (order != null) {
                int day = (int) order.payment.date.toEpochDay();
                int until = (int) order.payment.until.toEpochDay();
                operator.send("interest", operator.client().payInterest(currency.value, day, until));
                new OrderOutput("currencies paid", false).print(operator, operator.finish());
            }
            for (Currency each : Currency.values()) {
                print(each, operator.venue());
            }
        }
        return ExitCode.OK;
    }

    private static int millionths(BigDecimal percent) {
        BigDecimal millionths = percent.movePointRight(DIGITS).stripTrailingZeros();
        if (millionths.scale() > 0
                || millionths.abs().compareTo(BigDecimal.valueOf(ClearingBounds.MAX_INTEREST_MILLIONTHS)) > 0) {
            throw new UserError(ExitCode.USAGE, "--rate is from -100 to 100, with at most four digits after the point");
        }
        return millionths.intValueExact();
    }

    private static void print(Currency currency, VenueMirror venue) {
        InterestView interest = venue.venue().interest(currency);
        String paid = interest.paidUntilDay() == 0
                ? "never paid"
                : "paid until " + LocalDate.ofEpochDay(interest.paidUntilDay());
        BigDecimal percent = BigDecimal.valueOf(interest.rateMillionths(), DIGITS);
        System.out.println(currency + "  " + percent.stripTrailingZeros().toPlainString() + " % a year, " + paid);
    }
}
