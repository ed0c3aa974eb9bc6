package org.calx.grid.cli;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.annotation.Internal;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.Storage.SetStorageLimit;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.client.BuyerClient;
import org.calx.service.method.NoParams;
import org.jspecify.annotations.NullMarked;

/** Buys storage above the free quota. */
@Internal
@NullMarked
public record StorageCommands(BuyerClient client, Terminal terminal) {
    /** An allowance of this many months at the cap covers any rate of VAT. */
    private static final int ALLOWED_MONTHS = 2;

    /** Shows the price, asks, and sets the cap. A cap of 0 ends the payments. */
    public void setLimit(long maxGb) {
        Optional<BigDecimal> price =
                client.call("get_storage", new NoParams(), StorageView.class).price();
        BigDecimal month = price.orElse(BigDecimal.ZERO).multiply(BigDecimal.valueOf(maxGb));
        if (maxGb > 0) {
            terminal.confirm(
                    "Each GB above the free quota costs %s %s a month with the venue's VAT, and %d GB cost %s"
                            .formatted(
                                    price.orElseThrow(
                                                    () -> new UserError(ExitCode.FAILED, "this venue sells no storage"))
                                            .toPlainString(),
                                    client.info().currency(),
                                    maxGb,
                                    month.toPlainString()),
                    "Accept?");
        }
        client.allow(month.max(BigDecimal.ZERO).multiply(BigDecimal.valueOf(ALLOWED_MONTHS)));
        client.call("set_storage_limit", new SetStorageLimit(maxGb, price), StorageView.class);
        client.allow(BigDecimal.ZERO);
    }

    /** Returns a line about what the account pays for, or could. */
    static String describe(StorageView storage) {
        return storage.paid()
                .map(paid -> "It pays %s a GB and month for up to %d GB above the free quota%s.\n"
                        .formatted(
                                paid.price().toPlainString(),
                                paid.maxGb(),
                                paid.isUnpaid()
                                        ? ", but lacks the cash or allowance; pay in, and set the cap again"
                                        : ""))
                .or(() -> storage.price()
                        .map(price -> "More costs " + price.toPlainString()
                                + " a GB and month: calx storage set --max-gb GB\n"))
                .orElse("");
    }
}
