package org.calx.app.operate;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.model.ExerciseStyle;
import org.calx.operations.manual.EarlyContracts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate list-options}. */
@Command(name = "list-options", description = "List calls and puts that are exercised into a month future.")
final class ListOptionsCommand implements Callable<Integer> {
    @Mixin
    private ClearingOptions venue;

    @Option(
            names = "--future",
            required = true,
            paramLabel = "NAME",
            description = "The month future that sets the delivery month.")
    private String future;

    @Option(
            names = "--last-trading",
            required = true,
            paramLabel = "DATE",
            description = "Last trading day, before the future's month begins.")
    private LocalDate lastTrading;

    @Option(names = "--strike", required = true, paramLabel = "PRICE", description = "Strike price. May be repeated.")
    private List<BigDecimal> strike;

    @Option(
            names = "--style",
            required = true,
            paramLabel = "STYLE",
            description = "Exercise style: EUROPEAN or AMERICAN.")
    private ExerciseStyle style;

    @Override
    public Integer call() {
        List<Long> strikesMicros = strike.stream()
                .map(price -> OptionNumbers.micros("--strike", price))
                .toList();
        return venue.print(
                operator -> new EarlyContracts(operator, ClearingOptions.instrument(operator, future), lastTrading)
                        .options(strikesMicros, style));
    }
}
