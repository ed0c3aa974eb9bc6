package org.calx.app.operate;

import java.math.BigDecimal;
import java.util.concurrent.Callable;
import org.calx.view.InstrumentView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate settlement-price}. */
@Command(name = "settlement-price", description = "Set an instrument's settlement price for today.")
final class SettlementPriceCommand implements Callable<Integer> {
    @Mixin
    private ClearingOptions venue;

    @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "The instrument.")
    private String instrument;

    @Option(names = "--price", required = true, paramLabel = "PRICE", description = "Price per unit.")
    private BigDecimal price;

    @Override
    public Integer call() {
        long micros = OptionNumbers.micros("--price", price);
        return venue.send(instrument, "prices ordered", operator -> {
            InstrumentView settled = ClearingOptions.instrument(operator, instrument);
            return operator.client()
                    .setSettlementPrice(settled.spec.instrumentId(), settled.product.market.businessDay(), micros);
        });
    }
}
