package org.calx.app.operate;

import java.util.concurrent.Callable;
import org.calx.model.ClearingBounds;
import org.calx.operations.manual.ManualDay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate payment-term}. */
@Command(
        name = "payment-term",
        description = "Set the number of days before a product's settlement gains can be withdrawn.")
final class PaymentTermCommand implements Callable<Integer> {
    @Mixin
    private ClearingOptions venue;

    @Option(names = "--product", required = true, paramLabel = "CODE", description = "The product.")
    private String product;

    @Option(names = "--days", required = true, paramLabel = "N", description = "T+N, 0 to 30 calendar days.")
    private int days;

    @Override
    public Integer call() {
        OptionNumbers.within("--days", days, 0, ClearingBounds.MAX_PAYMENT_DAYS);
        return venue.send(product, "terms set", operator -> operator.client()
                .setPaymentTerm(new ManualDay(operator).product(product).spec.productId(), days));
    }
}
