package org.calx.app.operate;

import org.calx.model.Currency;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The currency that an operator's command is about. */
@NullMarked
final class CurrencyOption {
    @Option(
            names = "--currency",
            paramLabel = "CODE",
            defaultValue = "USD",
            description = "USD, EUR or CNY (default: USD).")
    Currency value = Currency.USD;
}
