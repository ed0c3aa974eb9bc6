package org.calx.app.operate;

import java.math.BigDecimal;
import java.util.List;
import org.calx.operations.manual.ManualDay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate close-out}: positions that the book does not take. */
@Command(name = "close-out", description = "Close out positions by backstop, tear-up or forced reduction.")
final class CloseOutCommand {

    @Command(name = "backstop", description = "Transfer a position to backstop participants.")
    int backstop(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "The instrument.")
                    String instrument,
            @Option(
                            names = "--discount",
                            required = true,
                            paramLabel = "PERCENT",
                            description = "Max discount that the participants may ask.")
                    BigDecimal discount) {
        int bps = OptionNumbers.bps("--discount", discount, 0);
        return venue.send(instrument, "positions passed on", operator -> operator.client()
                .callBackstops(account, ClearingOptions.instrumentId(operator, instrument), bps));
    }

    @Command(name = "tear-up", description = "Tear up a position and the same number of opposite lots.")
    int tearUp(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "The instrument.")
                    String instrument) {
        return venue.send(instrument, "positions torn up", operator -> operator.client()
                .tearUp(account, ClearingOptions.instrumentId(operator, instrument)));
    }

    @Command(
            name = "reduce",
            description = "Fill losing accounts' orders at a daily limit against profitable positions.")
    int reduce(
            @Mixin ClearingOptions venue,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "The instrument.")
                    String instrument,
            @Option(
                            names = "--loss",
                            defaultValue = "10",
                            paramLabel = "PERCENT",
                            description = "Min loss for an account to take part (default: 10).")
                    BigDecimal loss) {
        int bps = OptionNumbers.bps("--loss", loss, 0);
        return venue.send(instrument, "instruments reduced", operator -> operator.client()
                .forceReduction(ClearingOptions.instrumentId(operator, instrument), bps));
    }

    @Command(name = "hedger", description = "Mark an account as a hedger; a forced reduction reaches hedgers last.")
    int hedger(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(names = "--product", required = true, paramLabel = "CODE", description = "The product.")
                    String product,
            @Option(names = "--lift", description = "Remove the hedger status.") boolean lift) {
        return venue.send("account " + account, "hedgers set", operator -> operator.client()
                .setHedger(
                        account, new ManualDay(operator).product(product).spec.productId(), !lift));
    }

    @Command(name = "hedgers", description = "List the accounts that are marked as hedgers.")
    int hedgers(@Mixin ClearingOptions venue) {
        return venue.print(
                operator -> List.copyOf(operator.venue().obligations().hedgers()));
    }
}
