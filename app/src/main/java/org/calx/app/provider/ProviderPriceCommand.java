package org.calx.app.provider;

import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider price}. */
@Command(name = "price", description = "Set a model's price or floor, spot price and spares, for new leases.")
public final class ProviderPriceCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private PriceOptions price;

    @Option(names = "--model", required = true, description = "Such as H100 or CPU.")
    private String model;

    @Override
    public Integer call() {
        System.out.println(PriceOptions.describe(options.with(provider -> provider.setPrice(price.of(model)))));
        return ExitCode.OK;
    }
}
