package org.calx.app.operate;

import java.math.BigDecimal;
import java.util.List;
import org.calx.operations.manual.ManualDay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate close-out}: positions that the book does not take. */
@Command(name = "close-out", description = "End positions by backstops, tear-up or forced reduction.")
final class CloseOutCommand {

    @Command(name = "backstop", description = "Have backstop participants take a position.")
    int backstop(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "Whose.") int account,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "In which.")
                    String instrument,
            @Option(
                            names = "--discount",
                            required = true,
                            paramLabel = "PERCENT",
                            description = "The most that they may ask.")
                    BigDecimal discount) {
        int bps = OptionNumbers.bps("--discount", discount, 0);
        return venue.send(instrument, "positions passed on", operator -> operator.client()
                .callBackstops(account, ClearingOptions.instrumentId(operator, instrument), bps));
    }

    @Command(name = "tear-up", description = "End a position, and as many lots on the other side.")
    int tearUp(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "Whose.") int account,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "In which.")
                    String instrument) {
        return venue.send(instrument, "positions torn up", operator -> operator.client()
                .tearUp(account, ClearingOptions.instrumentId(operator, instrument)));
    }

    @Command(name = "reduce", description = "Fill losers' orders at a daily limit against those who have gained.")
    int reduce(
            @Mixin ClearingOptions venue,
            @Option(names = "--instrument", required = true, paramLabel = "NAME", description = "In which.")
                    String instrument,
            @Option(
                            names = "--loss",
                            defaultValue = "10",
                            paramLabel = "PERCENT",
                            description = "The least loss that takes part (default: 10).")
                    BigDecimal loss) {
        int bps = OptionNumbers.bps("--loss", loss, 0);
        return venue.send(instrument, "instruments reduced", operator -> operator.client()
                .forceReduction(ClearingOptions.instrumentId(operator, instrument), bps));
    }

    @Command(name = "hedger", description = "Recognise an account as a hedger, whom a forced reduction reaches last.")
    int hedger(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "Which.") int account,
            @Option(names = "--product", required = true, paramLabel = "CODE", description = "In which.")
                    String product,
            @Option(names = "--lift", description = "No longer.") boolean lift) {
        return venue.send("account " + account, "hedgers set", operator -> operator.client()
                .setHedger(
                        account, new ManualDay(operator).product(product).spec.productId(), !lift));
    }

    @Command(name = "hedgers", description = "List who is recognised as a hedger.")
    int hedgers(@Mixin ClearingOptions venue) {
        return venue.print(
                operator -> List.copyOf(operator.venue().obligations().hedgers()));
    }
}
