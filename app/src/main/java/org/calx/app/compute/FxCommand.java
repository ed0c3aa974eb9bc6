package org.calx.app.compute;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.cli.CurrencyCommands;
import org.calx.grid.client.RpcException;
import org.calx.model.Currency;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute fx}: exchanges currencies at dealers' quotes. */
@Command(
        name = "fx",
        description = "List dealers' currency quotes, buy a currency, or quote one.",
        subcommands = {FxCommand.Buy.class, FxCommand.Quote.class, FxCommand.Cancel.class, FxCommand.Deals.class})
final class FxCommand extends GridCall {
    @Override
    void run() {
        with(this, CurrencyCommands::quotes);
    }

    private static void with(GridCall call, Consumer<CurrencyCommands> action) {
        try {
            action.accept(new CurrencyCommands(call.rpc(), PAUSE, call.terminal()));
        } catch (RpcException e) {
            if (e.isUnknownMethod()) {
                throw new UserError(
                        ExitCode.UNAVAILABLE,
                        "the venue at " + call.venue() + " runs no finance service that exchanges currencies",
                        e);
            }
            throw e;
        }
    }

    @Command(name = "buy", description = "Buy a currency at the best quote that has the whole amount.")
    static final class Buy extends GridCall.Asking {
        @Parameters(index = "0", paramLabel = "AMOUNT", description = "How much you get.")
        private BigDecimal amount;

        @Parameters(index = "1", paramLabel = "CURRENCY", description = "USD, EUR or CNY.")
        private Currency currency;

        @Option(names = "--with", required = true, paramLabel = "CURRENCY", description = "The currency that you pay.")
        private Currency paid;

        @Option(names = "--max-rate", paramLabel = "RATE", description = "Pay at most this for one unit.")
        private BigDecimal maxRate;

        @Override
        void run() {
            with(this, fx -> fx.buy(amount, currency, paid, Optional.ofNullable(maxRate)));
        }
    }

    @Command(name = "quote", description = "Offer a currency at a firm rate. The amount is held until the quote ends.")
    static final class Quote extends GridCall.Asking {
        @Parameters(index = "0", paramLabel = "AMOUNT", description = "How much you offer.")
        private BigDecimal amount;

        @Parameters(index = "1", paramLabel = "CURRENCY", description = "USD, EUR or CNY.")
        private Currency currency;

        @Option(
                names = "--for",
                required = true,
                paramLabel = "CURRENCY",
                description = "The currency that buyers pay.")
        private Currency paid;

        @Option(names = "--rate", required = true, paramLabel = "RATE", description = "What they pay for one unit.")
        private BigDecimal rate;

        @Option(
                names = "--minutes",
                paramLabel = "N",
                defaultValue = "60",
                description = "How long it stands, up to a week (default: 60).")
        private int minutes;

        @Override
        void run() {
            with(this, fx -> fx.quote(amount, currency, paid, rate, Duration.ofMinutes(minutes)));
        }
    }

    @Command(name = "cancel", description = "End one of your quotes.")
    static final class Cancel extends GridCall {
        @Parameters(paramLabel = "QUOTE", description = "Its number.")
        private long quoteId;

        @Override
        void run() {
            with(this, fx -> fx.cancel(quoteId));
        }
    }

    @Command(name = "deals", description = "List your latest exchanges of currencies.")
    static final class Deals extends GridCall {
        @Override
        void run() {
            with(this, CurrencyCommands::deals);
        }
    }
}
